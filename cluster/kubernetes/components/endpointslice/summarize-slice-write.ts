import type { EndpointSlice } from 'course/kit';
import type { Write, WriteSummary } from '#kubernetes-logic';
import { shortName } from '#kubernetes-logic';
import { joinWithAnd, t } from '../../../../text/messages.ts';

/** Summarizes an EndpointSlice write: which Pods became ready and which no longer are. */
export function summarizeSliceWrite({ before, after }: Write): WriteSummary | undefined {
  const old = before as EndpointSlice | undefined;
  const slice = after as EndpointSlice | undefined;
  const label = `${old ? (slice ? 'update' : 'delete') : 'create'} slices`;
  const subject = slice?.metadata?.name ?? old?.metadata?.name ?? '';
  const readyBefore = listReadyNames(old);
  const readyAfter = listReadyNames(slice);
  if (!old && readyAfter.length === 0)
    return {
      subject,
      label,
      one: t('creates the EndpointSlice {subject}, which has no ready Pods yet'),
    };
  const added = readyAfter.filter((name) => !readyBefore.includes(name));
  const removed = readyBefore.filter((name) => !readyAfter.includes(name));
  const changes = [
    ...(added.length > 0 ? [t('lists {pods} as ready', { pods: joinWithAnd(added) })] : []),
    ...(removed.length > 0
      ? [t('no longer lists {pods} as ready', { pods: joinWithAnd(removed) })]
      : []),
  ];
  if (changes.length === 0) return undefined;
  return {
    subject,
    label,
    one: t('{changes} in {subject}', { changes: changes.join(t('verbs:: and ')) }),
  };
}

/** Returns the short names of the Pods that accept connections. */
function listReadyNames(slice: EndpointSlice | undefined): string[] {
  return (slice?.endpoints ?? [])
    .filter(({ conditions }) => conditions?.ready !== false)
    .map(({ targetRef }) => shortName(targetRef?.name ?? ''))
    .sort();
}
