import type { Write } from '#kubernetes-logic';
import { canMergeSummaries, formatSummaries, type WriteSummary } from '#kubernetes-logic';
import { msg, t } from '../../../text/messages.ts';
import type { ComponentDefinition } from '../component.ts';
import type { PartName } from '../parts.ts';

/** A sentence that describes one or more writes by the same component. */
export interface WriteNarration {
  readonly by: string;
  /** The exercise responsible for the writes, according to the component. */
  readonly part: PartName;
  readonly sentence: string;
  readonly label: string;
  /** The revision of the last write. */
  readonly revision: number;
  /** The revisions of all the writes that it describes. */
  readonly revisions: readonly number[];
}

/** Finds the component that made a write. Returns undefined for a user. */
export type FindSender = (by: string) => ComponentDefinition | undefined;

interface Group {
  readonly by: string;
  readonly sender: ComponentDefinition;
  readonly part: PartName;
  readonly summaries: WriteSummary[];
  readonly revisions: number[];
}

/**
 * Describes one round's writes in sentences. Similar writes by the same component are merged, and
 * writes that a reader wouldn't care about are skipped.
 */
export function narrateWrites(writes: readonly Write[], findSender: FindSender): WriteNarration[] {
  const groups: Group[] = [];
  for (const write of writes) {
    const { by, revision } = write;
    const sender = findSender(by);
    const summary = sender?.summarizers?.[write.resource]?.(write);
    if (!sender || !summary) continue;
    const existing = groups.find(
      (group) => group.by === by && canMergeSummaries(group.summaries[0]!, summary),
    );
    if (existing) {
      existing.summaries.push(summary);
      existing.revisions.push(revision);
    } else {
      const part = sender.partOf?.(write) ?? sender.parts[0]!;
      groups.push({ by, sender, part, summaries: [summary], revisions: [revision] });
    }
  }
  return groups.map(({ by, sender, part, summaries, revisions }) => ({
    by,
    part,
    revisions,
    revision: revisions.at(-1)!,
    label: summaries[0]!.label,
    sentence: formatSentence(by, sender, formatSummaries(summaries)),
  }));
}

/** The components that act in the story. Any other keeps its English name. */
const translatableNames: readonly string[] = [
  msg('component::daemonset controller'),
  msg('component::deployment controller'),
  msg('component::endpointslice controller'),
  msg('component::garbage collector'),
  msg('component::job controller'),
  msg('component::node lifecycle controller'),
  msg('component::replicaset controller'),
  msg('component::scheduler'),
  msg('component::statefulset controller'),
  msg('component::taint eviction controller'),
  msg('component::volume controller'),
];

/** Says what a component did, naming the node for a kubelet. */
function formatSentence(by: string, { name }: ComponentDefinition, action: string): string {
  const component = t(translatableNames.find((id) => id === `component::${name}`) ?? name);
  return by === name
    ? t('The {component} {action}.', { component, action })
    : t('The {component} on {node} {action}.', { component, node: by, action });
}
