const host = /[a-zA-Z\d][a-zA-Z\d.-]*(?::\d+)?/.source;
const pathComponent = /[a-z\d]+(?:(?:[._]|__|-+)[a-z\d]+)*/.source;
const tag = /\w[\w.-]{0,127}/.source;
const digest = /sha256:[a-f\d]{64}|sha384:[a-f\d]{96}|sha512:[a-f\d]{128}/.source;
const referencePattern = new RegExp(
  `^(?:${host}/)?${pathComponent}(?:/${pathComponent})*(?::${tag})?(?:@(?:${digest}))?$`,
);

/**
 * Returns whether a string is a valid image reference.
 * Upstream: distribution/reference reference.go.
 */
export function isImageName(image: string): boolean {
  return referencePattern.test(image);
}
