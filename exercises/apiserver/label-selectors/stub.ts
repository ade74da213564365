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
 * Returns whether the labels satisfy every requirement. The requirements are well formed.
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
 * Parses one requirement, leaving any comma after it for the caller.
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
 * Converts a selector object to requirements, sorted by key. Returns undefined for a missing selector, which matches nothing.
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

/** Returns whether a selector object matches the labels. Other components of your cluster use this function. */
export function matchesSelector(
  selector: LabelSelector | undefined,
  labels: StringMap | undefined,
): boolean {
  // TODO step 4, Selector objects: reuse the functions you've already written.
  throw new NotImplemented('step 4: matchesSelector');
}

/**
 * Provided: parses a `kubectl -l` selector, such as `app=web,tier notin (test,dev),!legacy`, and sorts it by key.
 * Throws a SelectorSyntaxError if the string can't be parsed or contains an invalid label key or value.
 */
export function parseSelector(text: string): SelectorRequirement[] {
  return readSelector(text, readRequirement);
}

// Provided: formats requirements as a string that parseSelector can read back.
export { formatSelector };
