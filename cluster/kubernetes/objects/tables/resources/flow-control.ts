import type { Unstructured } from 'course/kit';
import type { FlowSchema, PriorityLevelConfiguration } from 'kubernetes-types/flowcontrol/v1';
import { ageColumn, type Column, countColumn, nameColumn, textColumn } from '../column.ts';

type PriorityLevel = PriorityLevelConfiguration & Unstructured;

export const flowSchemaColumns: readonly Column<FlowSchema & Unstructured>[] = [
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
