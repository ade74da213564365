import {
  type CallPicture,
  type ClusterPicture,
  type ItemPicture,
  isOverloaded,
  type NodePicture,
  type PartPicture,
  type PodPicture,
  podSymbols,
  shortName,
} from '#simulation';
import { type Markup, markup } from '../../text/index.ts';

/**
 * Makes the picture interactive: each Pod is a button and each node has a switch. The caller
 * handles their clicks.
 */
export interface PictureControls {
  /** The nodes that are switched off. */
  readonly off: readonly string[];
}

/**
 * Renders a cluster picture as HTML, like `drawCluster` does for a terminal. It shows the
 * components (`parts`), the unscheduled Pods (`waiting`), the nodes, and an arrow for the current
 * `call`. `mine` marks the learner's code. Everything that the arrow can point at has its name in
 * `data-name`.
 */
export function pictureMarkup(picture: ClusterPicture, controls?: PictureControls): Markup {
  const { parts, nodes, waiting, call, isBrief } = picture;
  const allPods = [...nodes.flatMap(({ pods }) => pods), ...waiting];
  const maxRequests = Math.max(1, ...allPods.map(({ requests = 0 }) => requests));
  const podsMarkup = (pods: readonly PodPicture[]) =>
    markup`<ul class="pods">${pods.map((pod) => podMarkup(pod, maxRequests, controls))}</ul>`;
  const isInRows = parts.length > 4 || parts.some(({ items }) => items);
  const unscheduledRow = markup`<div class="lane"><span>${waiting.length > 0 && 'no node yet'}</span>${podsMarkup(waiting)}</div>`;
  return markup`<div class="${classes('picture', isBrief && 'brief', isInRows && 'in-rows')}">
<ul class="parts">${parts.map(partMarkup)}</ul>
<p class="call">${call ? callMarkup(call) : null}</p>
${(nodes.length > 0 || waiting.length > 0) && unscheduledRow}
<ul class="nodes">${nodes.map((node) => nodeMarkup(node, podsMarkup(node.pods), controls))}</ul>
<svg class="wire" aria-hidden="true"><path pathLength="1"/><circle r="4"/></svg>
</div>`;
}

function partMarkup({ name, items = [], note = '', isWrong, mine }: PartPicture): Markup {
  return markup`<li class="${classes('part', mine && 'mine')}" data-name="${name}">
<b>${name}${mine === true && markup` <small>your code</small>`}</b>
<span>${items.map(itemMarkup)}${noteMarkup(note, isWrong)}</span>
</li>`;
}

function itemMarkup({ text, state, mine }: ItemPicture): Markup {
  return markup`<code class="${classes('item', state, mine && 'mine')}">${text}${state !== undefined && markup` <small>${state}</small>`}</code> `;
}

function callMarkup({ from, to, label, mine }: CallPicture): Markup {
  return markup`${from} → ${to} <code class="${classes('item', mine && 'mine')}">${label}</code>`;
}

function nodeMarkup(node: NodePicture, pods: Markup, controls?: PictureControls): Markup {
  const { name, isReady, load } = node;
  const isOn = !controls?.off.includes(name);
  const problems = [!isReady && 'not ready', isOverloaded(node) && 'overloaded'].filter(Boolean);
  const note = [...problems, node.note].filter(Boolean).join(', ');
  const isWrong = node.isWrong || problems.length > 0;
  return markup`<li class="${classes('node', isWrong && 'wrong', !isOn && 'off')}" data-name="${name}">
<p><b>${name}</b>${controls ? markup`<button type="button" role="switch" aria-checked="${String(isOn)}" aria-label="${name}" data-node="${name}"></button>` : null}</p>
${load ? markup`<p class="load">${barMarkup(load.used / load.capacity)}${load.used}/${load.capacity} ${load.unit}</p>` : null}
${pods}
${noteMarkup(note, isWrong)}
</li>`;
}

function podMarkup(pod: PodPicture, maxRequests: number, controls?: PictureControls): Markup {
  const { name, state, requests, note, mine } = pod;
  const { symbol, label } = podSymbols[state];
  const [, prefix = '', suffix = ''] = /^(.*-)?(.*)$/.exec(shortName(name)) ?? [];
  const content = markup`<i aria-hidden="true">${symbol}</i><span class="name"><span>${prefix}</span>${suffix}</span><span class="visually-hidden"> ${label}</span>`;
  return markup`<li class="${classes('pod', state, mine && 'mine')}" id="pod-${name}" data-name="${name}">
${controls ? markup`<button type="button" data-pod="${name}" title="Delete ${shortName(name)}"><span class="visually-hidden">Delete: </span>${content}</button>` : markup`<span>${content}</span>`}
${note ? markup`<small>${note}</small>` : null}
${requests !== undefined && markup`<small class="load">${barMarkup(requests / maxRequests)}${requests}<span class="visually-hidden"> requests</span></small>`}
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
