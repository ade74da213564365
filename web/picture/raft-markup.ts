import type { RaftMember, RaftMessage, RaftPanel } from '#simulation';
import { type Markup, markup } from '../../text/index.ts';
import { t } from '../../text/messages.ts';
import { messageSymbols, raftRingMarkup, roleNames, roleTones } from './raft-ring-markup.ts';

const minLogColumns = 6;
const maxMessageRows = 6;

/** Renders a Raft cluster: the ring of members, their logs, and a list of the messages in flight. */
export function raftMarkup(panel: RaftPanel): Markup {
  const indexes = Array.from(
    { length: Math.max(minLogColumns, panel.indexes.length) },
    (_, i) => panel.indexes[i] ?? i + 1,
  );
  return markup`<div class="raft">
${raftRingMarkup(panel)}
<table class="logs">
<tr>${[t('raft::node'), t('raft::term'), t('raft::vote'), ...indexes].map((header) => markup`<th scope="col">${header}</th>`)}</tr>
${panel.members.map((member) => memberRowMarkup(member, indexes))}
</table>
<p class="legend"><span><i class="log-entry committed"></i>${t('raft::committed entry')}</span> <span><i class="log-entry"></i>${t('raft::uncommitted')}</span> <span><i class="timer-key"></i>${t('raft::election timer')}</span></p>
<ul class="in-flight">${messageListMarkup(panel.messages)}</ul>
</div>`;
}

function memberRowMarkup(
  { id, role, term, vote, commit, log }: RaftMember,
  indexes: readonly number[],
): Markup {
  const cells = indexes.map((index) => {
    const entry = log.find((each) => each.index === index);
    if (!entry) return markup`<td><span class="log-entry vacant"></span></td>`;
    return markup`<td><span class="log-entry${index <= commit && ' committed'}${index === commit && ' last'}">${entry.text}</span>${index <= commit && markup`<span class="visually-hidden"> ${t('raft::committed')}</span>`}</td>`;
  });
  return markup`<tr><th scope="row" data-tone="${roleTones[role]}">${id}${role === 'leader' && ' ★'}${role === 'stopped' && ' ✗'}<span class="visually-hidden"> ${t(roleNames[role])}</span></th><td>${term}</td><td>${vote || '–'}</td>${cells}</tr>`;
}

/** Lists the messages, with a single row for each broadcast. */
function messageListMarkup(messages: readonly RaftMessage[]): Markup[] {
  const getKey = ({ from, label }: RaftMessage) => `${from} ${label}`;
  const groups = [...new Set(messages.map(getKey))].map((key) =>
    messages.filter((message) => getKey(message) === key),
  );
  if (groups.length <= maxMessageRows) return groups.map(broadcastMarkup);
  const hidden = groups.splice(maxMessageRows - 1).flat();
  return [
    ...groups.map(broadcastMarkup),
    markup`<li data-tone="dim">${t('raft::and {count} more', { count: hidden.length })}</li>`,
  ];
}

function broadcastMarkup(messages: readonly RaftMessage[]): Markup {
  const { from, type, label } = messages[0]!;
  const { text, tone } = messageSymbols[type];
  const receivers = [...new Set(messages.map(({ to }) => to))].sort();
  return markup`<li><i data-tone="${tone}" aria-hidden="true">${text}</i> <b>${from}→${receivers.join(',')}</b> ${label}</li>`;
}
