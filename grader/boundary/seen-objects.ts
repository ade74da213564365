// Suites measure the learner's work by patching these methods, so they're captured first.
const { indexOf } = Array.prototype;
const { get, set } = Map.prototype;
const NativeMap = Map;

/** Up to this many objects, searching an array is faster than hashing each one. */
const maxListed = 256;

/** Numbers the objects that a walk over a value visits, from 0, and recognizes repeats. */
export class SeenObjects {
  /** The number of visits so far, including repeats. */
  count = 0;
  hasRepeats = false;
  private readonly first: object[] = [];
  private rest: Map<object, number> | undefined;

  /** Records a visit. Returns the number of the object's first visit. */
  visit(object: object): number {
    const position = this.count++;
    let original = indexOf.call(this.first, object);
    if (position < maxListed) this.first[position] = object;
    else if (original < 0) {
      this.rest ??= new NativeMap();
      original = get.call(this.rest, object) ?? -1;
      if (original < 0) set.call(this.rest, object, position);
    }
    if (original < 0) return position;
    this.hasRepeats = true;
    return original;
  }
}
