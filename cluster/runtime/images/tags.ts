/** Says whether an image has a tag. */
export type HasTag = (tag: string) => boolean;

/**
 * The tags of a program whose versions are numbers: `1.27`, `1.27.3-alpine`, `latest`. `highest` is the newest version, with some
 * room for those to come.
 */
export function versions(highest: readonly [major: number, minor: number]): HasTag {
  return (tag) => {
    const found = /^v?(\d+)(?:\.(\d+))?(?:\.(\d+))?(?:[-.][\w.-]+)?$/.exec(tag);
    if (!found) return /^[a-z][\w.-]*$/.test(tag);
    const [major, minor, patch] = found.slice(1).map((each) => Number(each ?? 0));
    const isKnown = major! < highest[0] || (major === highest[0] && minor! <= highest[1]);
    return isKnown && patch! < 100;
  };
}
