import { fitLine, type Line, type Span, span } from '../../../../../text/index.ts';
import { t } from '../../../../../text/messages.ts';
import type { ClusterView, MemberView, NodeView } from '../../../ports.ts';
import type { Row } from '../row.ts';
import {
  memberStartedNote,
  memberStoppedNote,
  nodeDisconnectedNote,
  nodeReconnectedNote,
} from './machine-notes.ts';

/** Returns a row for each node, followed by one for each etcd member. */
export function machineRows({ nodes, members }: ClusterView): Row[] {
  return [...nodes.map(nodeRow), ...members.map((member) => memberRow(member, members))];
}

function nodeRow(node: NodeView): Row {
  const { name, cut } = node;
  return {
    key: name,
    draw: () => drawMachine(name, nodeState(node)),
    describe: () =>
      cut
        ? t(
            "The kubelet on {node} can't reach the apiserver, but its containers keep running. Press s to reconnect it.",
            { node: name },
          )
        : t('{node} runs Pods. Press s to disconnect it from the apiserver.', { node: name }),
    toggle: cut
      ? { action: { do: 'reconnect-node', node: name }, note: nodeReconnectedNote(name) }
      : { action: { do: 'cut-node', node: name }, note: nodeDisconnectedNote(name) },
  };
}

function nodeState({ ready, cut, unschedulable }: NodeView): Span[] {
  return [
    ready ? span('Ready', 'pass') : span('NotReady', 'fail'),
    ...(cut ? [span(t(', cut off'), 'warning')] : []),
    ...(unschedulable ? [span(t(', cordoned'), 'warning')] : []),
  ];
}

function memberRow(member: MemberView, members: readonly MemberView[]): Row {
  const { id, runs } = member;
  return {
    key: `etcd ${id}`,
    draw: (columns) => drawMachine(`etcd ${id}`, memberState(member, columns)),
    describe: () => explainMember(member),
    toggle: runs
      ? { action: { do: 'stop-member', member: id }, note: memberStoppedNote(member, members) }
      : { action: { do: 'start-member', member: id }, note: memberStartedNote(id) },
  };
}

/**
 * A narrow pane only fits one number: the term for the leader (it reveals an election) or the
 * revision for a follower (it reveals lag).
 */
function memberState({ runs, leads, term, revision }: MemberView, columns: number): Span[] {
  if (!runs) return [span(t('member::stopped'), 'fail')];
  const numbers = [t(', term {term}', { term }), t(', revision {revision}', { revision })];
  return [
    leads ? span(t('member::leader'), 'accent', 'strong') : span(t('member::follower')),
    span(columns < 40 ? numbers[leads ? 0 : 1]! : numbers.join(''), 'muted'),
  ];
}

function explainMember({ id, runs, leads }: MemberView): string {
  if (!runs) return t('etcd member {id} is stopped. Press s to restart it.', { id });
  const role = leads
    ? t('The leader handles every write and replicates it to the other members.')
    : t('A follower keeps a copy of all the data.');
  return t('{role} Press s to stop this member.', { role });
}

function drawMachine(name: string, state: readonly Span[]): Line {
  return [...fitLine([span(name)], 10), ...state];
}
