import type { Mutant } from '../../../author/mutant.ts';

/** Mistakes that people make with endpoints. */
export const mutants: Mutant[] = [
  {
    name: 'lists-pods-that-have-failed',
    find: "status?.phase === 'Succeeded' || status?.phase === 'Failed'",
    replace: "status?.phase === 'Succeeded'",
    fails: ['Listed Pods > a Pod that has ended is not listed, all others are'],
  },
  {
    name: 'lists-running-pods-only',
    find: "status?.phase === 'Succeeded' || status?.phase === 'Failed'",
    replace: "status?.phase !== 'Running'",
    fails: ['Listed Pods > a Pod that has ended is not listed, all others are'],
  },
  {
    name: 'lists-pods-without-an-address',
    find: '  return (status?.podIPs ?? []).length > 0;',
    replace: '  return true;',
    fails: ['Listed Pods > a Pod without an address is not listed'],
  },
  {
    name: 'drops-pods-that-are-being-deleted',
    find: `export function isListed({ status }: Pod): boolean {
`,
    replace: `export function isListed({ metadata, status }: Pod): boolean {
  if (metadata?.deletionTimestamp) return false;
`,
    fails: ['Listed Pods > a Pod that is not ready, or is being deleted, is listed'],
  },
  {
    name: 'ready-while-being-deleted',
    find: '(serving && !terminating)',
    replace: 'serving',
    fails: ['Conditions > a Pod that is being deleted can serve, but is not ready'],
  },
  {
    name: 'stops-serving-when-deleted',
    find: 'return { ready: isPublished || (serving && !terminating), serving, terminating };',
    replace: `return {
    ready: isPublished || (serving && !terminating),
    serving: serving && !terminating,
    terminating,
  };`,
    fails: ['Conditions > a Pod that is being deleted can serve, but is not ready'],
  },
  {
    name: 'any-true-condition-is-ready',
    find: "type === 'Ready' && status === 'True'",
    replace: "type !== undefined && status === 'True'",
    fails: ['Conditions > no other condition counts'],
  },
  {
    name: 'unknown-is-ready',
    find: "type === 'Ready' && status === 'True'",
    replace: "type === 'Ready' && status !== 'False'",
    fails: ['Conditions > a Pod serves only if its condition Ready is True'],
  },
  {
    name: 'publishes-as-serving-too',
    find: "type === 'Ready' && status === 'True');",
    replace:
      "type === 'Ready' && status === 'True') || service.spec?.publishNotReadyAddresses === true;",
    fails: ['Conditions > with publishNotReadyAddresses all are ready, and the rest stays true'],
  },
  {
    name: 'publishes-only-those-not-deleted',
    find: 'isPublished || (serving && !terminating)',
    replace: '(isPublished || serving) && !terminating',
    fails: ['Conditions > with publishNotReadyAddresses all are ready, and the rest stays true'],
  },
  {
    name: 'rewrites-every-slice',
    find: `    else if (deepEqual(next, slice)) untouched.push(slice);
`,
    replace: '',
    fails: ['Existing Pods > a slice that is right is not written'],
  },
  {
    name: 'changes-are-not-noticed',
    find: 'deepEqual(next, slice)',
    replace: 'kept.length === slice.endpoints.length',
    fails: ['Existing Pods > a Pod that has changed is updated where it is'],
  },
  {
    name: 'keeps-pods-as-they-were',
    find: 'const kept = listed.flatMap(({ targetRef }) => take(newPods, targetRef?.name));',
    replace:
      'const kept = listed.filter(({ targetRef }) => take(newPods, targetRef?.name).length);',
    fails: ['Existing Pods > a Pod that has changed is updated where it is'],
  },
  {
    name: 'a-pod-in-two-slices-stays-in-both',
    find: `  map.delete(key);
`,
    replace: '',
    fails: ['Existing Pods > a Pod in two slices stays in one of them'],
  },
  {
    name: 'an-emptied-slice-stays',
    find: `if (kept.length === 0) emptied.push(slice);
    else if`,
    replace: 'if',
    fails: ['Existing Pods > a slice in which no Pod is left is deleted'],
  },
  {
    name: 'loses-the-resource-version',
    find: '    const next = rewriteSlice(slice, { ...empty, endpoints: kept });',
    replace: `    const { metadata, ...rest } = slice;
    const { resourceVersion: _, ...named } = metadata;
    const next = rewriteSlice({ ...rest, metadata: named as typeof metadata }, { ...empty, endpoints: kept });`,
    fails: [
      'Existing Pods > a slice with other labels is written, and keeps its name and resourceVersion',
    ],
  },
  {
    name: 'leaves-old-labels',
    find: 'rewriteSlice(slice, { ...empty, endpoints: kept })',
    replace: '{ ...slice, endpoints: kept }',
    fails: [
      'Existing Pods > a slice with other labels is written, and keeps its name and resourceVersion',
    ],
  },
  {
    name: 'fills-in-any-order',
    find: 'update.toSorted(fullerFirst)',
    replace: 'update',
    fails: ['New Pods > the fullest of the written slices is filled first'],
  },
  {
    name: 'writes-another-slice-though-one-is-written',
    find: 'const room = max - slice.endpoints.length;',
    replace: 'const room = 0;',
    fails: ['New Pods > a slice that is written anyway takes the new Pods'],
  },
  {
    name: 'always-a-new-slice',
    find: `const host = untouched
`,
    replace: `const host = untouched
      .slice(0, 0)
`,
    fails: [
      'New Pods > other new Pods go together into the fullest untouched slice with room for all',
    ],
  },
  {
    name: 'spreads-over-several-slices',
    find: 'endpoints.length + rest.length <= max',
    replace: 'endpoints.length < max',
    fails: ['New Pods > if no slice has room for all, a new slice is one write instead of two'],
  },
  {
    name: 'the-emptiest-slice-takes-them',
    find: 'return b.endpoints.length - a.endpoints.length;',
    replace: 'return a.endpoints.length - b.endpoints.length;',
    fails: [
      'New Pods > other new Pods go together into the fullest untouched slice with room for all',
    ],
  },
  {
    name: 'one-less-than-there-is-room-for',
    find: 'endpoints.length + rest.length <= max',
    replace: 'endpoints.length + rest.length < max',
    fails: [
      'New Pods > other new Pods go together into the fullest untouched slice with room for all',
    ],
  },
  {
    name: 'changes-the-slices-that-it-is-given',
    find: '    if (host) written.push({ ...host, endpoints: [...host.endpoints, ...added] });',
    replace: `    if (host) {
      (host.endpoints as Endpoint[]).push(...added);
      written.push(host);
    }`,
    fails: ['New Pods > the arguments are not changed'],
  },
  {
    name: 'deletes-and-creates-instead-of-updating',
    find: 'const reused = unused.slice(0, create.length);',
    replace: 'const reused = unused.slice(0, 0);',
    fails: ['Reuse > a slice whose ports no Pod has any more is used for those that are needed'],
  },
  {
    name: 'writes-the-empty-slice-again',
    find: 'renewed.filter((next, i) => !deepEqual(next, reused[i]))',
    replace: 'renewed',
    fails: ['Reuse > a slice that is already like the new one is not written'],
  },
  {
    name: 'deletes-what-it-has-reused',
    find: 'delete: unused.slice(reused.length)',
    replace: 'delete: unused',
    fails: ['Reuse > a slice whose ports no Pod has any more is used for those that are needed'],
  },
  {
    name: 'creates-what-is-already-there',
    find: 'create: create.slice(reused.length)',
    replace: 'create',
    fails: ['Reuse > a slice whose ports no Pod has any more is used for those that are needed'],
  },
  {
    name: 'asks-only-the-first-condition',
    find: "conditions.some(({ type, status }) => type === 'Ready' && status === 'True')",
    replace: "conditions[0]?.type === 'Ready' && conditions[0].status === 'True'",
    fails: ['Conditions > no other condition counts'],
  },
  {
    name: 'takes-web-10-for-web-1',
    find: 'take(newPods, targetRef?.name));',
    replace:
      'take(newPods, [...newPods.keys()].find((name) => name!.startsWith(targetRef?.name ?? ""))));',
    fails: ['Existing Pods > Pods can have names that begin or end alike'],
  },
  {
    name: 'compares-addresses-and-conditions-alone',
    find: 'deepEqual(next, slice)',
    replace:
      'deepEqual({ ...next, endpoints: next.endpoints.map((each) => [each.addresses, each.conditions]) }, { ...slice, endpoints: slice.endpoints.map((each) => [each.addresses, each.conditions]) })',
    fails: [
      'Existing Pods > a new Pod with the name of an old one is written, even if it has the same address',
    ],
  },
  {
    name: 'sorts-sizes-as-text',
    find: 'return b.endpoints.length - a.endpoints.length;',
    replace: 'return String(b.endpoints.length) < String(a.endpoints.length) ? -1 : 1;',
    fails: ['New Pods > ten Pods are more than two'],
  },
  {
    name: 'reuses-only-one-slice',
    find: 'const reused = unused.slice(0, create.length);',
    replace: 'const reused = create.length > 0 ? unused.slice(0, 1) : [];',
    fails: ['Reuse > each unused slice is used if there are enough new ones'],
  },
  {
    name: 'counts-room-backwards-in-a-slice-that-is-too-full',
    find: '    const room = max - slice.endpoints.length;\n    return { ...slice, endpoints: [...slice.endpoints, ...rest.splice(0, room)] };',
    replace:
      '    const added = rest.slice(0, max - slice.endpoints.length);\n    rest.splice(0, added.length);\n    return { ...slice, endpoints: [...slice.endpoints, ...added] };',
    fails: ['New Pods > a slice that is too full keeps its Pods and gets no more'],
  },
  {
    name: 'forgets-the-pods-after-the-first-hundred',
    find: 'take(newPods, targetRef?.name));',
    replace: 'take(newPods, targetRef?.name)).slice(0, 100);',
    fails: ['New Pods > a slice of another time can have more than 100 Pods'],
  },
  {
    name: 'cuts-a-written-slice-to-a-hundred-pods',
    find: 'endpoints: [...slice.endpoints, ...rest.splice(0, room)] };',
    replace: 'endpoints: [...slice.endpoints, ...rest.splice(0, room)].slice(0, 100) };',
    fails: ['New Pods > a slice of another time can have more than 100 Pods'],
  },
  {
    name: 'lists-only-pods-with-one-address',
    find: '?? []).length > 0',
    replace: '?? []).length === 1',
    fails: ['Listed Pods > a Pod with two addresses, or with that of its node, is listed'],
  },
  {
    name: 'leaves-out-pods-in-the-network-of-their-node',
    find: 'isListed({ status }: Pod): boolean {',
    replace: 'isListed({ status, spec }: Pod): boolean { if (spec?.hostNetwork) return false;',
    fails: ['Listed Pods > a Pod with two addresses, or with that of its node, is listed'],
  },
  {
    name: 'without-a-cluster-ip-all-pods-are-ready',
    find: 'publishNotReadyAddresses === true',
    replace: "publishNotReadyAddresses === true || service.spec?.clusterIP === 'None'",
    fails: ['Conditions > a Service without a cluster IP has the same rules'],
  },
  {
    name: 'compares-slices-as-json-texts',
    find: 'deepEqual(next, slice)',
    replace: 'JSON.stringify(next) === JSON.stringify(slice)',
    fails: ['Existing Pods > a slice that is right is not written'],
  },
  {
    name: 'compares-reused-slices-as-json-texts',
    find: '!deepEqual(next, reused[i])',
    replace: 'JSON.stringify(next) !== JSON.stringify(reused[i])',
    fails: ['Reuse > a slice that is already like the new one is not written'],
  },
  {
    name: 'pods-that-are-being-deleted-need-no-room',
    find: 'max - slice.endpoints.length',
    replace: 'max - slice.endpoints.filter((e) => !e.conditions?.terminating).length',
    fails: ['New Pods > Pods that are not ready, or are being deleted, need their room, too'],
  },
];
