/** Returns true if the image has the tag. */
export type HasTag = (tag: string) => boolean;

/**
 * Accepts the tags of an image with numbered versions: `1.27`, `1.27.3-alpine`, `latest`. `highest`
 * is the newest version, with some headroom for future releases.
 */
export function versionsUpTo(highest: readonly [major: number, minor: number]): HasTag {
  return (tag) => {
    const match = /^v?(\d+)(?:\.(\d+))?(?:\.(\d+))?(?:[-.][\w.-]+)?$/.exec(tag);
    if (!match) return /^[a-z][\w.-]*$/.test(tag);
    const [major, minor, patch] = match.slice(1).map((each) => Number(each ?? 0));
    const isKnown = major! < highest[0] || (major === highest[0] && minor! <= highest[1]);
    return isKnown && patch! < 100;
  };
}
