import type { Crd, CrdCondition, CrdNames, CrdStatus, StoredCrd } from '../crd.ts';
import { isTrue, setCondition } from './conditions.ts';

type Names = Partial<CrdNames>;
type Name = keyof CrdNames;

const [resourceNames, kindNames] = [
  ['plural', 'singular', 'shortNames'],
  ['kind', 'listKind'],
] as const satisfies Name[][];

const reasons: Readonly<Partial<Record<Name, string>>> = {
  plural: 'PluralConflict',
  singular: 'SingularConflict',
  shortNames: 'ShortNamesConflict',
  kind: 'KindConflict',
  listKind: 'ListKindConflict',
};

/**
 * The status of a definition after a look at its names. It does not get those that another one in its group has, and until it has
 * got all of its first ones, it is not established. `all` are the definitions that there are.
 * Upstream: apiextensions-apiserver pkg/controller/status/naming_controller.go and pkg/controller/establish.
 */
export function judgeNames(definition: Crd, all: readonly StoredCrd[], now: number): CrdStatus {
  const { spec, status = {} } = definition;
  const { acceptedNames: before = {}, conditions = [] } = status;
  const others = all
    .filter((each) => each.spec.group === spec.group)
    .map((each) => each.status?.acceptedNames ?? {});
  const taken = [resourceNames, kindNames].flatMap((names) =>
    names.flatMap((name) => findTaken(name, spec.names, before, listNames(others, names))),
  );
  const refused = Object.fromEntries(taken.map(({ name }) => [name, before[name]]));
  const accepted = setCondition(conditions, tellAccepted(taken.at(-1)), now);
  return {
    ...status,
    acceptedNames: { ...spec.names, ...refused },
    conditions: isTrue(definition, 'Established')
      ? accepted
      : setCondition(accepted, tellEstablished(taken.length === 0), now),
  };
}

interface Taken {
  readonly name: Name;
  readonly message: string;
}

/** Nothing if the name is free, or the definition's own already. */
function findTaken(name: Name, wanted: Names, own: Names, used: ReadonlySet<string>): Taken[] {
  const owned = listNames([own], [name]);
  const lost = [...listNames([wanted], [name])].filter(
    (each) => used.has(each) && !owned.has(each),
  );
  const texts = lost.map((each) => `${JSON.stringify(each)} is already in use`);
  if (texts.length === 0) return [];
  return [{ name, message: texts.length > 1 ? `[${texts.join(', ')}]` : texts.join('') }];
}

function listNames(all: readonly Names[], which: readonly Name[]): Set<string> {
  return new Set(all.flatMap((names) => which.flatMap((name) => names[name] ?? [])));
}

type Told = Omit<CrdCondition, 'lastTransitionTime'>;

function tellAccepted(taken: Taken | undefined): Told {
  const type = 'NamesAccepted';
  if (taken)
    return { type, status: 'False', reason: reasons[taken.name] ?? '', message: taken.message };
  return { type, status: 'True', reason: 'NoConflicts', message: 'no conflicts found' };
}

function tellEstablished(isAccepted: boolean): Told {
  const type = 'Established';
  if (!isAccepted)
    return { type, status: 'False', reason: 'NotAccepted', message: 'not all names are accepted' };
  const message = 'the initial names have been accepted';
  return { type, status: 'True', reason: 'InitialNamesAccepted', message };
}
