import type { EndpointSlice } from 'course/kit';
import type { Write, WriteSummary } from '#small-cluster';
import { shortName } from '#small-cluster';
import { listNames } from '../../../../text/words.ts';

/** What is worth telling of a write of an EndpointSlice: who is ready in it now, and who no longer is. */
export function tellSlice({ before, after }: Write): WriteSummary | undefined {
  const [old, slice] = [before as EndpointSlice | undefined, after as EndpointSlice | undefined];
  const label = `${old ? (slice ? 'update' : 'delete') : 'create'} slices`;
  const subject = slice?.metadata?.name ?? old?.metadata?.name ?? '';
  const [was, is] = [readyNames(old), readyNames(slice)];
  if (!old && is.length === 0)
    return { subject, label, one: 'creates the EndpointSlice %, which has no ready Pods yet' };
  const came = is.filter((name) => !was.includes(name));
  const went = was.filter((name) => !is.includes(name));
  const told = [
    ...(came.length > 0 ? [`lists ${listNames(came)} as ready`] : []),
    ...(went.length > 0 ? [`no longer lists ${listNames(went)} as ready`] : []),
  ];
  if (told.length === 0) return undefined;
  return { subject, label, one: `${told.join(' and ')} in %` };
}

/** The Pods that take connections, by the ends of their names. */
function readyNames(slice: EndpointSlice | undefined): string[] {
  return (slice?.endpoints ?? [])
    .filter(({ conditions }) => conditions?.ready !== false)
    .map(({ targetRef }) => shortName(targetRef?.name ?? ''))
    .sort();
}
