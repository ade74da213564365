/// <reference lib="dom" />
import { narrateCluster } from '#simulation';
import { originalLanguage } from '../../text/index.ts';
import { translate } from '../frame/translate.ts';
import { PictureView } from '../picture/picture-view.ts';
import { openFunctionEditor } from './function-editor.ts';
import { Player } from './player.ts';
import {
  formatChooseNode,
  indexLines,
  type PlaygroundAction,
  type PlaygroundFrame,
} from './playground/frame.ts';

const element = (id: string) => document.getElementById(id)!;

/** Makes the front page's cluster diagram interactive. */
export function connectPlayground(): void {
  const playground = element('playground') as HTMLFieldSetElement;
  const view = new PictureView(element('picture'));
  let hasInteracted = false;

  const show = (frame: PlaygroundFrame, isIdle: boolean) => {
    view.show(frame.picture, frame);
    const count = frame.replicas;
    element('replicas').textContent = translate(
      count === 1 ? 'controls.replica' : 'controls.replicas',
      {
        count,
      },
    );
    Object.assign(element('told'), { textContent: frame.text, lang: originalLanguage });
    element('last-call').textContent = frame.lastCall;
    if (element('trouble').textContent !== (frame.error ?? ''))
      element('trouble').textContent = frame.error ?? '';
    // Only announce changes to screen readers once the visitor has interacted.
    if (hasInteracted)
      element('heard').textContent = isIdle ? narrateCluster(frame.picture).join(' ') : frame.text;
    if (!playground.disabled) return;
    playground.disabled = false;
    if (hasInteracted || matchMedia('(prefers-reduced-motion: reduce)').matches) return;
    for (const by of [1, 1] as const) player.send({ do: 'scale', by });
  };
  const player = new Player(show, () => {
    playground.disabled = true;
    element('told').removeAttribute('lang');
    element('told').textContent = translate('controls.noCluster');
  });
  const dispatch = (action: PlaygroundAction) => {
    hasInteracted = true;
    player.send(action);
  };
  const setCode = openFunctionEditor(element('code'), (code) => dispatch({ do: 'choose', code }));

  playground.addEventListener('click', ({ target }) => {
    const { scale, pod, node, line } = (target as Element).closest('button')?.dataset ?? {};
    if (scale) dispatch({ do: 'scale', by: scale === '1' ? 1 : -1 });
    if (pod) dispatch({ do: 'delete', pod });
    if (node) dispatch({ do: 'switch', node });
    if (line) setCode(formatChooseNode(indexLines[line]));
  });
}
