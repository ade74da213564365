import type { KubernetesObject } from 'course/kit';
import { ageColumn, type Column, countColumn, nameColumn, textColumn } from '../column.ts';

/** Which requests belong together. */
interface FlowSchema extends KubernetesObject {
  readonly spec?: {
    readonly priorityLevelConfiguration?: { readonly name: string };
    readonly matchingPrecedence?: number;
    readonly distinguisherMethod?: { readonly type: string };
  };
  readonly status?: {
    readonly conditions?: readonly { readonly type: string; readonly status: string }[];
  };
}

/** How many requests are carried out at once. */
interface PriorityLevel extends KubernetesObject {
  readonly spec?: {
    readonly type?: string;
    readonly limited?: {
      readonly nominalConcurrencyShares?: number;
      readonly limitResponse?: { readonly queuing?: Queuing };
    };
  };
}

type Queuing = Readonly<Partial<Record<'queues' | 'handSize' | 'queueLengthLimit', number>>>;

export const flowSchemaColumns: readonly Column<FlowSchema>[] = [
  nameColumn,
  textColumn('PriorityLevel', ({ spec }) => spec?.priorityLevelConfiguration?.name),
  countColumn('MatchingPrecedence', ({ spec }) => spec?.matchingPrecedence),
  textColumn('DistinguisherMethod', ({ spec }) => spec?.distinguisherMethod?.type ?? '<none>'),
  ageColumn,
  textColumn(
    'MissingPL',
    ({ status }) => status?.conditions?.find(({ type }) => type === 'Dangling')?.status ?? '?',
  ),
];

export const priorityLevelColumns: readonly Column<PriorityLevel>[] = [
  nameColumn,
  textColumn('Type', ({ spec }) => spec?.type),
  textColumn('NominalConcurrencyShares', ({ spec }) =>
    tell(spec?.limited?.nominalConcurrencyShares),
  ),
  ...(
    [
      ['Queues', 'queues'],
      ['HandSize', 'handSize'],
      ['QueueLengthLimit', 'queueLengthLimit'],
    ] as const
  ).map(([name, field]) =>
    textColumn<PriorityLevel>(name, ({ spec }) =>
      tell(spec?.limited?.limitResponse?.queuing?.[field]),
    ),
  ),
  ageColumn,
];

function tell(number: number | undefined): string {
  return String(number ?? '<none>');
}
