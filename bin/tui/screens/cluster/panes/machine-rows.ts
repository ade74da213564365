import { fillLine, type Line, type Span, span } from '../../../../../text/index.ts';
import type { ClusterView, MemberView, NodeView } from '../../../ports.ts';
import type { Row } from '../row.ts';
import { cutNote, joinNote, startNote, stopNote } from './machine-notes.ts';

/** The nodes, then the members of etcd. */
export function machineRows({ nodes, members }: ClusterView): Row[] {
  return [...nodes.map(nodeRow), ...members.map((member) => memberRow(member, members))];
}

function nodeRow(node: NodeView): Row {
  const { name, cut } = node;
  return {
    key: name,
    draw: () => drawMachine(name, nodeState(node)),
    about: () =>
      cut
        ? `The kubelet on ${name} can't reach the apiserver, but its containers keep running. Press s to reconnect it.`
        : `${name} runs Pods. Press s to disconnect it from the apiserver.`,
    turn: cut
      ? { deed: { do: 'reconnect-node', node: name }, note: joinNote(name) }
      : { deed: { do: 'cut-node', node: name }, note: cutNote(name) },
  };
}

function nodeState({ ready, cut, unschedulable }: NodeView): Span[] {
  return [
    ready ? span('Ready', 'pass') : span('NotReady', 'fail'),
    ...(cut ? [span(', cut off', 'warning')] : []),
    ...(unschedulable ? [span(', cordoned', 'warning')] : []),
  ];
}

function memberRow(member: MemberView, members: readonly MemberView[]): Row {
  const { id, runs } = member;
  return {
    key: `etcd ${id}`,
    draw: (columns) => drawMachine(`etcd ${id}`, memberState(member, columns)),
    about: () => explainMember(member),
    turn: runs
      ? { deed: { do: 'stop-member', member: id }, note: stopNote(member, members) }
      : { deed: { do: 'start-member', member: id }, note: startNote(id) },
  };
}

/** Beside the other panes there is room for one number: the term tells a new leader, the revision who is behind. */
function memberState({ runs, leads, term, revision }: MemberView, columns: number): Span[] {
  if (!runs) return [span('stopped', 'fail')];
  const numbers = [`, term ${term}`, `, revision ${revision}`];
  return [
    leads ? span('leader', 'accent', 'strong') : span('follower'),
    span(columns < 40 ? numbers[leads ? 0 : 1]! : numbers.join(''), 'muted'),
  ];
}

function explainMember({ id, runs, leads }: MemberView): string {
  if (!runs) return `etcd member ${id} is stopped. Press s to restart it.`;
  const role = leads
    ? 'The leader handles every write and replicates it to the other members.'
    : 'A follower keeps a copy of all the data.';
  return `${role} Press s to stop this member.`;
}

function drawMachine(name: string, state: readonly Span[]): Line {
  return [...fillLine([span(name)], 10), ...state];
}
