import { isConditionTrue } from '../../../objects/conditions.ts';
import type { Crd, CrdCondition, CrdNames, CrdStatus, StoredCrd } from '../crd.ts';
import { setCondition } from './conditions.ts';

type Names = Partial<CrdNames>;
type NameField = keyof CrdNames;

const [resourceNameFields, kindNameFields] = [
  ['plural', 'singular', 'shortNames'],
  ['kind', 'listKind'],
] as const satisfies NameField[][];

const conflictReasons: Readonly<Partial<Record<NameField, string>>> = {
  plural: 'PluralConflict',
  singular: 'SingularConflict',
  shortNames: 'ShortNamesConflict',
  kind: 'KindConflict',
  listKind: 'ListKindConflict',
};

/**
 * Returns a CRD's status after checking its names for conflicts. Names used by another CRD in the
 * group aren't accepted, and the CRD isn't established until all of its initial names are.
 * Upstream: apiextensions-apiserver pkg/controller/status/naming_controller.go and
 * pkg/controller/establish.
 */
export function computeNamingStatus(
  definition: Crd,
  existingCrds: readonly StoredCrd[],
  now: number,
): CrdStatus {
  const { spec, status = {} } = definition;
  const { acceptedNames: previousNames = {}, conditions = [] } = status;
  const otherNames = existingCrds
    .filter((each) => each.spec.group === spec.group)
    .map((each) => each.status?.acceptedNames ?? {});
  const conflicts = [resourceNameFields, kindNameFields].flatMap((names) =>
    names.flatMap((name) =>
      findConflict(name, spec.names, previousNames, collectNames(otherNames, names)),
    ),
  );
  const rejectedNames = Object.fromEntries(
    conflicts.map(({ name }) => [name, previousNames[name]]),
  );
  const accepted = setCondition(conditions, namesAcceptedCondition(conflicts.at(-1)), now);
  return {
    ...status,
    acceptedNames: { ...spec.names, ...rejectedNames },
    conditions: isConditionTrue(definition, 'Established')
      ? accepted
      : setCondition(accepted, establishedCondition(conflicts.length === 0), now),
  };
}

interface NameConflict {
  readonly name: NameField;
  readonly message: string;
}

/** Returns no conflict if the name is unused or was already accepted for this CRD. */
function findConflict(
  name: NameField,
  requested: Names,
  accepted: Names,
  used: ReadonlySet<string>,
): NameConflict[] {
  const owned = collectNames([accepted], [name]);
  const conflicting = [...collectNames([requested], [name])].filter(
    (each) => used.has(each) && !owned.has(each),
  );
  const messages = conflicting.map((each) => `${JSON.stringify(each)} is already in use`);
  if (messages.length === 0) return [];
  return [{ name, message: messages.length > 1 ? `[${messages.join(', ')}]` : messages.join('') }];
}

function collectNames(nameSets: readonly Names[], fields: readonly NameField[]): Set<string> {
  return new Set(nameSets.flatMap((names) => fields.flatMap((name) => names[name] ?? [])));
}

type NewCondition = Omit<CrdCondition, 'lastTransitionTime'>;

function namesAcceptedCondition(conflict: NameConflict | undefined): NewCondition {
  const type = 'NamesAccepted';
  if (conflict)
    return {
      type,
      status: 'False',
      reason: conflictReasons[conflict.name] ?? '',
      message: conflict.message,
    };
  return { type, status: 'True', reason: 'NoConflicts', message: 'no conflicts found' };
}

function establishedCondition(isAccepted: boolean): NewCondition {
  const type = 'Established';
  if (!isAccepted)
    return { type, status: 'False', reason: 'NotAccepted', message: 'not all names are accepted' };
  const message = 'the initial names have been accepted';
  return { type, status: 'True', reason: 'InitialNamesAccepted', message };
}
