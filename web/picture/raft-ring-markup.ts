import type {
  Interval,
  RaftLink,
  RaftMember,
  RaftMessage,
  RaftPanel,
  Span,
  Tone,
} from '#simulation';
import { type Markup, markup } from '../../text/index.ts';
import { msg, t } from '../../text/messages.ts';
import { distance, type Point } from './route-arrow.ts';

export const roleNames: Readonly<Record<RaftMember['role'], string>> = {
  leader: msg('raft::leader'),
  candidate: msg('raft::candidate'),
  follower: msg('raft::follower'),
  stopped: msg('raft::stopped'),
};

export const roleTones: Readonly<Record<RaftMember['role'], Tone>> = {
  leader: 'accent',
  candidate: 'warn',
  follower: 'plain',
  stopped: 'bad',
};

export const messageSymbols: Readonly<Record<RaftMessage['type'], Span>> = {
  vote: { text: '?', tone: 'warn' },
  append: { text: '+', tone: 'accent' },
  heartbeat: { text: '♡', tone: 'accent' },
  accept: { text: '✓', tone: 'good' },
  reject: { text: '✗', tone: 'bad' },
};

/** Sizes in SVG units. `member` includes the timer around it. */
const radii = { ringX: 134, ringY: 106, member: 39, message: 8 } as const;
const width = 340;

/** Returns the point that is `share` of the way along a link, and `offset` to the right of it. */
type Locate = (link: RaftLink, share: number, offset?: number) => Point;

/** Renders the members in a ring, with their election timers, links and messages. */
export function raftRingMarkup({ members, links, messages, electionTimeout }: RaftPanel): Markup {
  const centers = new Map(members.map(({ id }, i) => [id, placeOnRing(i / members.length)]));
  const height = Math.max(...[...centers.values()].map(({ y }) => y)) + radii.member + 1;
  const locate: Locate = ({ from, to }, share, offset = 0) =>
    placeOnLink(centers.get(from)!, centers.get(to)!, share, offset);
  // The learner's code can address a message to anyone.
  const onLinks = messages.filter(
    ({ from, to }) => from !== to && centers.has(from) && centers.has(to),
  );
  return markup`<svg class="ring" viewBox="0 0 ${width} ${height}" aria-hidden="true">
<g>${links.map((link) => linkMarkup(link, locate))}</g>
<g>${members.map((member) => memberMarkup(member, centers.get(member.id)!, electionTimeout))}</g>
<g>${onLinks.map((message, i) => messageMarkup(message, onLinks.slice(0, i), locate))}</g>
</svg>`;
}

function placeOnRing(turn: number): Point {
  const angle = 2 * Math.PI * turn;
  return {
    x: width / 2 + radii.ringX * Math.sin(angle),
    y: radii.member + 1 + radii.ringY * (1 - Math.cos(angle)),
  };
}

function placeOnLink(from: Point, to: Point, share: number, offset: number): Point {
  const length = distance(from, to);
  const dx = (to.x - from.x) / length;
  const dy = (to.y - from.y) / length;
  const along = radii.member + share * (length - 2 * radii.member);
  return { x: from.x + dx * along - dy * offset, y: from.y + dy * along + dx * offset };
}

function linkMarkup(link: RaftLink, locate: Locate): Markup {
  const start = locate(link, 0);
  const middle = locate(link, 0.5);
  const end = locate(link, 1);
  return markup`<g class="link${link.isCut && ' cut'}"><path d="M${start.x},${start.y} ${end.x},${end.y}"/>
${link.isCut && markup`<path d="M${middle.x},${middle.y}m-5,-5 10,10m0,-10 -10,10"/>`}</g>`;
}

function memberMarkup(
  { id, role, term, elapsed }: RaftMember,
  { x, y }: Point,
  timeout: Interval,
): Markup {
  const ticks = elapsed ?? 0;
  return markup`<g class="member ${role}" data-tone="${roleTones[role]}" transform="translate(${x} ${y})">
<circle class="dial" data-name="${id}" data-label="${t('raft::node {id}', { id })}" r="${radii.member - 2}"/>
<circle class="timer" data-tone="${ticks < timeout.from ? 'dim' : 'warn'}" r="${radii.member - 2}" pathLength="1" style="stroke-dashoffset: ${Math.max(0, 1 - ticks / timeout.to)}"/>
<circle class="face" r="${radii.member - 6}"/>
<text y="-10">${role === 'leader' && '★ '}${id}</text><text y="5">${t(roleNames[role])}</text><text y="19">${t('raft::term {term}', { term })}</text>
</g>`;
}

/** A message keeps to the right of its link, and points the way that it's going. */
function messageMarkup(
  message: RaftMessage,
  earlier: readonly RaftMessage[],
  locate: Locate,
): Markup {
  const { id, from, to, type, isCut, progress } = message;
  const { text, tone } = messageSymbols[type];
  const start = locate(message, 0);
  const end = locate(message, 1);
  const alongside = earlier.filter(
    (other) => other.from === from && other.to === to && other.progress === progress,
  );
  const offset = radii.message * (1 + 1.5 * alongside.length);
  // It stays clear of the members at both ends, and never gets past a cut.
  const { x, y } = locate(message, 0.15 + progress * (isCut ? 0.25 : 0.65), offset);
  return markup`<g class="packet" data-key="message-${id}-${from}-${to}" data-tone="${isCut ? 'dim' : tone}" style="transform: translate(${x}px, ${y}px)">
<path d="M4,-7 14,0 4,7" style="transform: rotate(${Math.atan2(end.y - start.y, end.x - start.x)}rad)"/>
<circle r="${radii.message}"/><text y="4">${text}</text>
</g>`;
}
