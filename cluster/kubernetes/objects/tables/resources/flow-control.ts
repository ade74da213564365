import type { KubernetesObject } from 'course/kit';
import { ageColumn, type Column, countColumn, nameColumn, textColumn } from '../column.ts';

/** Classifies requests into flows. */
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

/** Limits how many requests run concurrently. */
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
    formatOptional(spec?.limited?.nominalConcurrencyShares),
  ),
  ...(
    [
      ['Queues', 'queues'],
      ['HandSize', 'handSize'],
      ['QueueLengthLimit', 'queueLengthLimit'],
    ] as const
  ).map(([name, field]) =>
    textColumn<PriorityLevel>(name, ({ spec }) =>
      formatOptional(spec?.limited?.limitResponse?.queuing?.[field]),
    ),
  ),
  ageColumn,
];

function formatOptional(value: number | undefined): string {
  return String(value ?? '<none>');
}
