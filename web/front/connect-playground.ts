/// <reference lib="dom" />
import { narrateCluster } from '#simulation';
import { originalLanguage } from '../../text/index.ts';
import { say } from '../frame/say.ts';
import { PictureView } from '../picture/picture-view.ts';
import { openFunctionEditor } from './function-editor.ts';
import { Player } from './player.ts';
import { type Deed, indexLines, type Moment, writeFunction } from './playground/moment.ts';

const element = (id: string) => document.getElementById(id)!;

/** Brings the picture of the front page to life. */
export function connectPlayground(): void {
  const playground = element('playground') as HTMLFieldSetElement;
  const view = new PictureView(element('picture'));
  let isTouched = false;

  const show = (moment: Moment, isCalm: boolean) => {
    view.show(moment.picture, moment);
    const count = moment.replicas;
    element('replicas').textContent = say(count === 1 ? 'controls.replica' : 'controls.replicas', {
      count,
    });
    Object.assign(element('told'), { textContent: moment.text, lang: originalLanguage });
    element('last-call').textContent = moment.lastCall;
    if (element('trouble').textContent !== (moment.trouble ?? ''))
      element('trouble').textContent = moment.trouble ?? '';
    // A screen reader speaks only of what its user has set off.
    if (isTouched)
      element('heard').textContent = isCalm
        ? narrateCluster(moment.picture).join(' ')
        : moment.text;
    if (!playground.disabled) return;
    playground.disabled = false;
    if (isTouched || matchMedia('(prefers-reduced-motion: reduce)').matches) return;
    for (const by of [1, 1] as const) player.send({ do: 'scale', by });
  };
  const player = new Player(show, () => {
    playground.disabled = true;
    element('told').removeAttribute('lang');
    element('told').textContent = say('controls.noCluster');
  });
  const act = (deed: Deed) => {
    isTouched = true;
    player.send(deed);
  };
  const setCode = openFunctionEditor(element('code'), (code) => act({ do: 'choose', code }));

  playground.addEventListener('click', ({ target }) => {
    const { scale, pod, node, line } = (target as Element).closest('button')?.dataset ?? {};
    if (scale) act({ do: 'scale', by: scale === '1' ? 1 : -1 });
    if (pod) act({ do: 'delete', pod });
    if (node) act({ do: 'switch', node });
    if (line) setCode(writeFunction(indexLines[line]));
  });
}
