import type { Write } from '#small-cluster';
import { canMergeSummaries, formatSummaries, type WriteSummary } from '#small-cluster';
import type { ComponentFacts } from '../component.ts';
import type { PartName } from '../parts.ts';

/** A sentence about one write or several of one sender. */
export interface Told {
  readonly by: string;
  /** Whose work it was, as far as the sender tells. */
  readonly part: PartName;
  readonly sentence: string;
  readonly label: string;
  /** Of the last write. */
  readonly revision: number;
  /** Of all writes that are told. */
  readonly revisions: readonly number[];
}

/** Finds the component that a sender is; undefined for people. */
export type FindSender = (by: string) => ComponentFacts | undefined;

interface Group {
  readonly by: string;
  readonly sender: ComponentFacts;
  readonly part: PartName;
  readonly remarks: WriteSummary[];
  readonly revisions: number[];
}

/**
 * The writes of one round in sentences. What one sender says of several things in the same words is said once. What changes
 * nothing that a reader follows is passed over.
 */
export function tellWrites(writes: readonly Write[], findSender: FindSender): Told[] {
  const groups: Group[] = [];
  for (const write of writes) {
    const { by, revision } = write;
    const sender = findSender(by);
    const remark = sender?.tells[write.resource]?.(write);
    if (!sender || !remark) continue;
    const same = groups.find(
      (group) => group.by === by && canMergeSummaries(group.remarks[0]!, remark),
    );
    if (same) {
      same.remarks.push(remark);
      same.revisions.push(revision);
    } else {
      const part = sender.partOf?.(write) ?? sender.parts[0]!;
      groups.push({ by, sender, part, remarks: [remark], revisions: [revision] });
    }
  }
  return groups.map(({ by, sender, part, remarks, revisions }) => ({
    by,
    part,
    revisions,
    revision: revisions.at(-1)!,
    label: remarks[0]!.label,
    sentence: `The ${senderText(by, sender)} ${formatSummaries(remarks)}.`,
  }));
}

/** Kubelets are told apart by their nodes. */
function senderText(by: string, { name }: ComponentFacts): string {
  return by === name ? name : `${name} on ${by}`;
}
