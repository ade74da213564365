import {
  checkLabelSelector,
  formatSelector,
  integerOf,
  type LabelSelector,
  NotImplemented,
  readSelector,
  type SelectorReader,
  type SelectorRequirement,
  type StringMap,
  sortRequirements,
} from 'course/kit';

/**
 * Do these labels meet all requirements? The requirements are well formed.
 *
 * Upstream: apimachinery pkg/labels/selector.go, Requirement.Matches.
 * https://github.com/kubernetes/apimachinery/blob/v0.32.0/pkg/labels/selector.go
 */
export function matches(
  requirements: readonly SelectorRequirement[],
  labels: StringMap | undefined,
): boolean {
  // TODO step 1, Matching (rules 1 to 5).
  throw new NotImplemented('step 1: matches');
}

/**
 * Reads one requirement, and leaves the comma after it to the caller.
 *
 * Upstream: apimachinery pkg/labels/selector.go, parseRequirement.
 * https://github.com/kubernetes/apimachinery/blob/v0.32.0/pkg/labels/selector.go
 */
function readRequirement(reader: SelectorReader): SelectorRequirement {
  // TODO step 2, Keys and values (rules 6 to 10).
  // TODO step 3, Sets (rules 11 to 13).
  throw new NotImplemented('step 2: readRequirement');
}

/**
 * The requirements of a selector object, sorted by key. Undefined if there is no selector, which matches nothing.
 *
 * Upstream: apimachinery pkg/apis/meta/v1/helpers.go, LabelSelectorAsSelector.
 * https://github.com/kubernetes/apimachinery/blob/v0.32.0/pkg/apis/meta/v1/helpers.go
 */
export function fromLabelSelector(
  selector: LabelSelector | undefined,
): SelectorRequirement[] | undefined {
  // TODO step 4, Selector objects (rules 14 to 16).
  throw new NotImplemented('step 4: fromLabelSelector');
}

/** Does the selector of an object match these labels? Later parts of your cluster are given this function. */
export function matchesSelector(
  selector: LabelSelector | undefined,
  labels: StringMap | undefined,
): boolean {
  // TODO step 4, Selector objects: use the functions that you have.
  throw new NotImplemented('step 4: matchesSelector');
}

/**
 * Given: reads a selector as `kubectl -l` takes it, for example `app=web,tier notin (test,dev),!legacy`. Sorts it by key.
 * Throws a SelectorSyntaxError if the text cannot be read, or if it asks for what no label can be.
 */
export function parseSelector(text: string): SelectorRequirement[] {
  return readSelector(text, readRequirement);
}

// Given: writes requirements so that parseSelector can read them again.
export { formatSelector };
