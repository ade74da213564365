import type { EndpointSlice } from 'course/kit';
import type { Write, WriteSummary } from '#small-cluster';
import { shortName } from '#small-cluster';
import { formatList } from '../../../../text/words.ts';

/** Summarizes an EndpointSlice write: which Pods became ready and which no longer are. */
export function summarizeSliceWrite({ before, after }: Write): WriteSummary | undefined {
  const [old, slice] = [before as EndpointSlice | undefined, after as EndpointSlice | undefined];
  const label = `${old ? (slice ? 'update' : 'delete') : 'create'} slices`;
  const subject = slice?.metadata?.name ?? old?.metadata?.name ?? '';
  const [readyBefore, readyAfter] = [listReadyNames(old), listReadyNames(slice)];
  if (!old && readyAfter.length === 0)
    return { subject, label, one: 'creates the EndpointSlice %, which has no ready Pods yet' };
  const added = readyAfter.filter((name) => !readyBefore.includes(name));
  const removed = readyBefore.filter((name) => !readyAfter.includes(name));
  const changes = [
    ...(added.length > 0 ? [`lists ${formatList(added)} as ready`] : []),
    ...(removed.length > 0 ? [`no longer lists ${formatList(removed)} as ready`] : []),
  ];
  if (changes.length === 0) return undefined;
  return { subject, label, one: `${changes.join(' and ')} in %` };
}

/** Returns the short names of the Pods that accept connections. */
function listReadyNames(slice: EndpointSlice | undefined): string[] {
  return (slice?.endpoints ?? [])
    .filter(({ conditions }) => conditions?.ready !== false)
    .map(({ targetRef }) => shortName(targetRef?.name ?? ''))
    .sort();
}
