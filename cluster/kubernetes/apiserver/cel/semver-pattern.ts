const number = '(?:0|[1-9]\\d*)';
const prerelease = `(?:${number}|\\d*[A-Za-z-][\\dA-Za-z-]*)`;
const dotted = (part: string) => `${part}(?:\\.${part})*`;

/** Matches a version as semver.org 2.0.0 defines it, and captures `1.2.3` and the prerelease. */
export const semverPattern = new RegExp(
  `^(${number}\\.${number}\\.${number})(?:-(${dotted(prerelease)}))?(?:\\+${dotted('[\\dA-Za-z-]+')})?$`,
);
