import type { Mutant } from '../../../author/mutant.ts';

/** Common mistakes in the EndpointSlice controller. */
export const mutants: Mutant[] = [
  {
    name: 'lists-pods-that-have-failed',
    find: "status?.phase === 'Succeeded' || status?.phase === 'Failed'",
    replace: "status?.phase === 'Succeeded'",
    fails: ['Listed Pods > lists a Pod in any phase except Succeeded and Failed'],
  },
  {
    name: 'lists-running-pods-only',
    find: "status?.phase === 'Succeeded' || status?.phase === 'Failed'",
    replace: "status?.phase !== 'Running'",
    fails: ['Listed Pods > lists a Pod in any phase except Succeeded and Failed'],
  },
  {
    name: 'lists-pods-without-an-address',
    find: '  return (status?.podIPs ?? []).length > 0;',
    replace: '  return true;',
    fails: ["Listed Pods > doesn't list a Pod that has no address"],
  },
  {
    name: 'drops-pods-that-are-being-deleted',
    find: `export function isListed({ status }: Pod): boolean {
`,
    replace: `export function isListed({ metadata, status }: Pod): boolean {
  if (metadata?.deletionTimestamp) return false;
`,
    fails: ["Listed Pods > lists a Pod that isn't ready or is being deleted"],
  },
  {
    name: 'ready-while-being-deleted',
    find: '(serving && !terminating)',
    replace: 'serving',
    fails: ['Conditions > never marks a terminating Pod as ready, though it may be serving'],
  },
  {
    name: 'stops-serving-when-deleted',
    find: 'return { ready: isPublished || (serving && !terminating), serving, terminating };',
    replace: `return {
    ready: isPublished || (serving && !terminating),
    serving: serving && !terminating,
    terminating,
  };`,
    fails: ['Conditions > never marks a terminating Pod as ready, though it may be serving'],
  },
  {
    name: 'any-true-condition-is-ready',
    find: "type === 'Ready' && status === 'True'",
    replace: "type !== undefined && status === 'True'",
    fails: ['Conditions > ignores all conditions other than Ready'],
  },
  {
    name: 'unknown-is-ready',
    find: "type === 'Ready' && status === 'True'",
    replace: "type === 'Ready' && status !== 'False'",
    fails: ['Conditions > marks a Pod as serving only if its Ready condition is True'],
  },
  {
    name: 'publishes-as-serving-too',
    find: "type === 'Ready' && status === 'True');",
    replace:
      "type === 'Ready' && status === 'True') || service.spec?.publishNotReadyAddresses === true;",
    fails: [
      'Conditions > makes every Pod ready with publishNotReadyAddresses, and changes nothing else',
    ],
  },
  {
    name: 'publishes-only-those-not-deleted',
    find: 'isPublished || (serving && !terminating)',
    replace: '(isPublished || serving) && !terminating',
    fails: [
      'Conditions > makes every Pod ready with publishNotReadyAddresses, and changes nothing else',
    ],
  },
  {
    name: 'rewrites-every-slice',
    find: `    else if (deepEqual(next, slice)) untouched.push(slice);
`,
    replace: '',
    fails: ["Existing Pods > doesn't write a slice that is already correct"],
  },
  {
    name: 'changes-are-not-noticed',
    find: 'deepEqual(next, slice)',
    replace: 'kept.length === slice.endpoints.length',
    fails: ["Existing Pods > updates a changed Pod in the slice it's already in"],
  },
  {
    name: 'keeps-pods-as-they-were',
    find: 'const kept = listed.flatMap(({ targetRef }) => take(newPods, targetRef?.name));',
    replace:
      'const kept = listed.filter(({ targetRef }) => take(newPods, targetRef?.name).length);',
    fails: ["Existing Pods > updates a changed Pod in the slice it's already in"],
  },
  {
    name: 'a-pod-in-two-slices-stays-in-both',
    find: `  map.delete(key);
`,
    replace: '',
    fails: ['Existing Pods > keeps a Pod that is listed twice in only one slice'],
  },
  {
    name: 'an-emptied-slice-stays',
    find: `if (kept.length === 0) emptied.push(slice);
    else if`,
    replace: 'if',
    fails: ['Existing Pods > deletes a slice that has no Pods left'],
  },
  {
    name: 'loses-the-resource-version',
    find: '    const next = rewriteSlice(slice, { ...empty, endpoints: kept });',
    replace: `    const { metadata, ...rest } = slice;
    const { resourceVersion: _, ...named } = metadata;
    const next = rewriteSlice({ ...rest, metadata: named as typeof metadata }, { ...empty, endpoints: kept });`,
    fails: [
      'Existing Pods > updates a slice whose labels differ, keeping its name and resourceVersion',
    ],
  },
  {
    name: 'leaves-old-labels',
    find: 'rewriteSlice(slice, { ...empty, endpoints: kept })',
    replace: '{ ...slice, endpoints: kept }',
    fails: [
      'Existing Pods > updates a slice whose labels differ, keeping its name and resourceVersion',
    ],
  },
  {
    name: 'fills-in-any-order',
    find: 'update.toSorted(fullerFirst)',
    replace: 'update',
    fails: ['New Pods > fills the fullest of the updated slices first'],
  },
  {
    name: 'writes-another-slice-though-one-is-written',
    find: 'const room = max - slice.endpoints.length;',
    replace: 'const room = 0;',
    fails: ['New Pods > adds new Pods to a slice that has to be written anyway'],
  },
  {
    name: 'always-a-new-slice',
    find: `const host = untouched
`,
    replace: `const host = untouched
      .slice(0, 0)
`,
    fails: [
      'New Pods > puts the remaining Pods into the fullest untouched slice with room for them all',
    ],
  },
  {
    name: 'spreads-over-several-slices',
    find: 'endpoints.length + rest.length <= max',
    replace: 'endpoints.length < max',
    fails: ['New Pods > creates one slice rather than updating two when no slice has room for all'],
  },
  {
    name: 'the-emptiest-slice-takes-them',
    find: 'return b.endpoints.length - a.endpoints.length;',
    replace: 'return a.endpoints.length - b.endpoints.length;',
    fails: [
      'New Pods > puts the remaining Pods into the fullest untouched slice with room for them all',
    ],
  },
  {
    name: 'one-less-than-there-is-room-for',
    find: 'endpoints.length + rest.length <= max',
    replace: 'endpoints.length + rest.length < max',
    fails: [
      'New Pods > puts the remaining Pods into the fullest untouched slice with room for them all',
    ],
  },
  {
    name: 'changes-the-slices-that-it-is-given',
    find: '    if (host) written.push({ ...host, endpoints: [...host.endpoints, ...added] });',
    replace: `    if (host) {
      (host.endpoints as Endpoint[]).push(...added);
      written.push(host);
    }`,
    fails: ["New Pods > doesn't modify its arguments"],
  },
  {
    name: 'deletes-and-creates-instead-of-updating',
    find: 'const reused = unused.slice(0, create.length);',
    replace: 'const reused = unused.slice(0, 0);',
    fails: ['Reuse > reuses a slice whose ports are no longer in use'],
  },
  {
    name: 'writes-the-empty-slice-again',
    find: 'renewed.filter((next, i) => !deepEqual(next, reused[i]))',
    replace: 'renewed',
    fails: ["Reuse > doesn't write a slice that already matches the new one"],
  },
  {
    name: 'deletes-what-it-has-reused',
    find: 'delete: unused.slice(reused.length)',
    replace: 'delete: unused',
    fails: ['Reuse > reuses a slice whose ports are no longer in use'],
  },
  {
    name: 'creates-what-is-already-there',
    find: 'create: create.slice(reused.length)',
    replace: 'create',
    fails: ['Reuse > reuses a slice whose ports are no longer in use'],
  },
  {
    name: 'asks-only-the-first-condition',
    find: "conditions.some(({ type, status }) => type === 'Ready' && status === 'True')",
    replace: "conditions[0]?.type === 'Ready' && conditions[0].status === 'True'",
    fails: ['Conditions > ignores all conditions other than Ready'],
  },
  {
    name: 'takes-web-10-for-web-1',
    find: 'take(newPods, targetRef?.name));',
    replace:
      'take(newPods, [...newPods.keys()].find((name) => name!.startsWith(targetRef?.name ?? ""))));',
    fails: ['Existing Pods > tells apart Pods whose names share a prefix or suffix'],
  },
  {
    name: 'compares-addresses-and-conditions-alone',
    find: 'deepEqual(next, slice)',
    replace:
      'deepEqual({ ...next, endpoints: next.endpoints.map((each) => [each.addresses, each.conditions]) }, { ...slice, endpoints: slice.endpoints.map((each) => [each.addresses, each.conditions]) })',
    fails: [
      "Existing Pods > writes a new Pod that reuses an old one's name, even at the same address",
    ],
  },
  {
    name: 'sorts-sizes-as-text',
    find: 'return b.endpoints.length - a.endpoints.length;',
    replace: 'return String(b.endpoints.length) < String(a.endpoints.length) ? -1 : 1;',
    fails: ['New Pods > compares slice sizes as numbers, so that 10 is more than 2'],
  },
  {
    name: 'reuses-only-one-slice',
    find: 'const reused = unused.slice(0, create.length);',
    replace: 'const reused = create.length > 0 ? unused.slice(0, 1) : [];',
    fails: ['Reuse > reuses every unused slice if there are enough new ones'],
  },
  {
    name: 'counts-room-backwards-in-a-slice-that-is-too-full',
    find: '    const room = max - slice.endpoints.length;\n    return { ...slice, endpoints: [...slice.endpoints, ...rest.splice(0, room)] };',
    replace:
      '    const added = rest.slice(0, max - slice.endpoints.length);\n    rest.splice(0, added.length);\n    return { ...slice, endpoints: [...slice.endpoints, ...added] };',
    fails: ['New Pods > lets an overfull slice keep its Pods but adds no more'],
  },
  {
    name: 'forgets-the-pods-after-the-first-hundred',
    find: 'take(newPods, targetRef?.name));',
    replace: 'take(newPods, targetRef?.name)).slice(0, 100);',
    fails: ['New Pods > handles an older slice with more than 100 Pods'],
  },
  {
    name: 'cuts-a-written-slice-to-a-hundred-pods',
    find: 'endpoints: [...slice.endpoints, ...rest.splice(0, room)] };',
    replace: 'endpoints: [...slice.endpoints, ...rest.splice(0, room)].slice(0, 100) };',
    fails: ['New Pods > handles an older slice with more than 100 Pods'],
  },
  {
    name: 'lists-only-pods-with-one-address',
    find: '?? []).length > 0',
    replace: '?? []).length === 1',
    fails: ["Listed Pods > lists a Pod that has two addresses or uses its node's address"],
  },
  {
    name: 'leaves-out-pods-in-the-network-of-their-node',
    find: 'isListed({ status }: Pod): boolean {',
    replace: 'isListed({ status, spec }: Pod): boolean { if (spec?.hostNetwork) return false;',
    fails: ["Listed Pods > lists a Pod that has two addresses or uses its node's address"],
  },
  {
    name: 'without-a-cluster-ip-all-pods-are-ready',
    find: 'publishNotReadyAddresses === true',
    replace: "publishNotReadyAddresses === true || service.spec?.clusterIP === 'None'",
    fails: ['Conditions > treats a Service with no cluster IP like any other'],
  },
  {
    name: 'compares-slices-as-json-texts',
    find: 'deepEqual(next, slice)',
    replace: 'JSON.stringify(next) === JSON.stringify(slice)',
    fails: ["Existing Pods > doesn't write a slice that is already correct"],
  },
  {
    name: 'compares-reused-slices-as-json-texts',
    find: '!deepEqual(next, reused[i])',
    replace: 'JSON.stringify(next) !== JSON.stringify(reused[i])',
    fails: ["Reuse > doesn't write a slice that already matches the new one"],
  },
  {
    name: 'pods-that-are-being-deleted-need-no-room',
    find: 'max - slice.endpoints.length',
    replace: 'max - slice.endpoints.filter((e) => !e.conditions?.terminating).length',
    fails: ['New Pods > counts unready and terminating Pods toward the limit'],
  },
];
