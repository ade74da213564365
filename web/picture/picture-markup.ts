import {
  type CallPicture,
  type ClusterPicture,
  type ItemPicture,
  isOverloaded,
  joinClauses,
  type NodePicture,
  type PartPicture,
  type PodPicture,
  podSymbols,
  shortName,
} from '#simulation';
import { type Markup, markup } from '../../text/index.ts';
import { msg, t } from '../../text/messages.ts';

/**
 * Makes the picture interactive: each Pod is a button and each node has a switch. The caller
 * handles their clicks.
 */
export interface PictureControls {
  /** The nodes that are switched off. */
  readonly off: readonly string[];
}

const itemStates = {
  new: msg('item::new'),
  gone: msg('item::gone'),
  missing: msg('item::missing'),
  wrong: msg('item::wrong'),
};

/** These names stay English in a picture's data, because calls refer to them. */
const partNames: ReadonlyMap<string, string> = new Map([
  ['you', msg('you')],
  ['scheduler', msg('component::scheduler')],
  ['controllers', msg('component::controllers')],
]);

interface Context {
  readonly call: CallPicture | undefined;
  readonly controls: PictureControls | undefined;
  /** The request count that fills a Pod's meter. */
  readonly maxRequests: number;
}

/**
 * Renders a cluster picture as HTML, like `drawCluster` does for a terminal. It shows the
 * components (`parts`), the unscheduled Pods (`waiting`), the nodes, and an arrow for the current
 * `call`, which `drawArrow` routes once the boxes are laid out. `mine` marks the learner's code.
 */
export function pictureMarkup(picture: ClusterPicture, controls?: PictureControls): Markup {
  const { parts, nodes, waiting, call } = picture;
  const allPods = [...nodes.flatMap(({ pods }) => pods), ...waiting];
  const maxRequests = Math.max(1, ...allPods.map(({ requests = 0 }) => requests));
  const context = { call, controls, maxRequests };
  const isInRows = parts.length > 4 || (nodes.length === 0 && parts.some(({ items }) => items));
  const label = call?.label ? labelMarkup(call, [...parts, ...nodes, ...allPods]) : null;
  // Rows leave no room for a label between them, so it goes in the row at one end of the arrow.
  const findPart = (name?: string) => parts.find((part) => part.name === name);
  const labeledPart = isInRows && (findPart(call?.from) ?? findPart(call?.to));
  const hasLabelRow = label ? !labeledPart : parts.length > 0 && !isInRows;
  const unscheduledRow =
    (nodes.length > 0 || waiting.length > 0) &&
    markup`<div class="lane"><span>${waiting.length > 0 && t('lane::no node yet')}</span>${podsMarkup(waiting, context)}</div>`;
  const nodesRow = markup`<ul class="nodes">${nodes.map((node) => nodeMarkup(node, context))}</ul>`;
  // An interactive picture has no labels, so its unscheduled Pods can take the label's place.
  return markup`<div class="${classes('picture', isInRows ? 'in-rows' : 'in-columns')}">
<ul class="parts" style="--count: ${parts.length}">${parts.map((part) => partMarkup(part, part === labeledPart ? label : null, context))}</ul>
${hasLabelRow && markup`<p class="call">${label}</p>`}
${controls ? [unscheduledRow, nodesRow] : [nodesRow, unscheduledRow]}
<svg class="wire" aria-hidden="true"><path pathLength="1"/><path/></svg>
</div>`;
}

function partMarkup(part: PartPicture, label: Markup | null, { call }: Context): Markup {
  const { name, items = [], note, isWrong, mine } = part;
  return markup`<li class="${classes('part', mine && 'mine', getCallRole(name, call))}" data-name="${name}">
<b>${translateName(name)}${mine === true && !part.nameSaysMine && markup` <small>${t('your code')}</small>`}</b>
<span>${label}${items.map(itemMarkup)}${note ? noteMarkup(note, isWrong) : null}</span>
</li>`;
}

function itemMarkup({ text, state, mine }: ItemPicture): Markup {
  return markup`<code class="${classes('item', state, mine && 'mine')}">${text}${state !== undefined && markup` <small>${t(itemStates[state])}</small>`}</code> `;
}

/** The label spells out the call's ends unless the picture shows both of them. */
function labelMarkup(
  { from, to, label, mine }: CallPicture,
  shown: readonly { readonly name: string }[],
): Markup {
  const showsEnds = [from, to].every((end) => shown.some(({ name }) => name === end));
  return markup`<span class="${classes('call-label', mine && 'mine')}"><span class="${showsEnds && 'visually-hidden'}">${t('{from} → {to}: ', { from: translateName(from), to: translateName(to) })}</span>${label}</span>`;
}

function translateName(name: string): string {
  return partNames.has(name) ? t(partNames.get(name)!) : name;
}

function getCallRole(name: string, call: CallPicture | undefined): string {
  return classes(name === call?.from && 'sender', name === call?.to && 'receiver');
}

function nodeMarkup(node: NodePicture, context: Context): Markup {
  const { call, controls } = context;
  const { name, isReady, load } = node;
  const isOn = !controls?.off.includes(name);
  const problems = [!isReady && t('not ready'), isOverloaded(node) && t('overloaded')].filter(
    Boolean,
  );
  const note = joinClauses([...problems, node.note]);
  const isWrong = node.isWrong || problems.length > 0;
  return markup`<li class="${classes('node', isWrong && 'wrong', !isOn && 'off', getCallRole(name, call))}" data-name="${name}">
<p><b>${name}</b>${controls ? markup`<button type="button" role="switch" aria-checked="${String(isOn)}" aria-label="${name}" data-node="${name}"></button>` : null}</p>
${load ? markup`<p class="load">${barMarkup(load.used / load.capacity)}${load.used}/${load.capacity} ${load.unit}</p>` : null}
${podsMarkup(node.pods, context)}
${noteMarkup(note, isWrong)}
</li>`;
}

function podsMarkup(pods: readonly PodPicture[], context: Context): Markup {
  return markup`<ul class="pods">${pods.map((pod) => podMarkup(pod, context))}</ul>`;
}

function podMarkup(pod: PodPicture, { call, controls, maxRequests }: Context): Markup {
  const { name, state, requests, note, mine } = pod;
  const { symbol, label } = podSymbols[state];
  const [, prefix = '', suffix = ''] = /^(.*-)?(.*)$/.exec(shortName(name)) ?? [];
  const content = markup`<i aria-hidden="true">${symbol}</i><span class="name"><span>${prefix}</span>${suffix}</span><span class="visually-hidden"> ${t(label)}</span>`;
  return markup`<li class="${classes('pod', state, mine && 'mine', getCallRole(name, call))}" data-key="pod-${name}" data-name="${name}">
${controls ? markup`<button type="button" data-pod="${name}" title="${t('Delete {pod}', { pod: shortName(name) })}"><span class="visually-hidden">${t('Delete: ')}</span>${content}</button>` : markup`<span>${content}</span>`}
${note ? markup`<small>${note}</small>` : null}
${requests !== undefined && markup`<small class="load">${barMarkup(requests / maxRequests)}${requests}<span class="visually-hidden"> ${t('legend::requests')}</span></small>`}
</li>`;
}

function noteMarkup(note: string, isWrong = false): Markup {
  return markup`<span class="${classes('note', isWrong && 'wrong')}">${isWrong && note !== '' && '✗ '}${note}</span>`;
}

function barMarkup(share: number): Markup {
  return markup`<span class="meter" style="--share: ${Math.min(1, share || 0).toFixed(2)}"></span>`;
}

function classes(...names: readonly (string | false | undefined)[]): string {
  return names.filter(Boolean).join(' ');
}
