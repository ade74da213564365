const host = /[a-zA-Z\d][a-zA-Z\d.-]*(?::\d+)?/.source;
const folder = /[a-z\d]+(?:(?:[._]|__|-+)[a-z\d]+)*/.source;
const tag = /\w[\w.-]{0,127}/.source;
const digest = /sha256:[a-f\d]{64}|sha384:[a-f\d]{96}|sha512:[a-f\d]{128}/.source;
const name = new RegExp(`^(?:${host}/)?${folder}(?:/${folder})*(?::${tag})?(?:@(?:${digest}))?$`);

/** Whether a text has the form of an image's name. Upstream: distribution/reference reference.go. */
export function isImageName(image: string): boolean {
  return name.test(image);
}
