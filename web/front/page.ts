import { type Markup, markup } from '../../text/index.ts';
import { exerciseAddress, frontAddress, lessonAddress } from '../frame/addresses.ts';
import type { Link, Page } from '../frame/layout.ts';
import type { SiteMessages } from '../frame/site-messages.ts';
import { installMarkup } from '../install/install-markup.ts';
import { pictureMarkup } from '../picture/picture-markup.ts';
import { contentsMarkup } from '../reading/contents.ts';
import type { Course } from '../reading/course.ts';
import { formatChooseNode, indexLines, type PlaygroundFrame } from './playground/frame.ts';
import { Playground } from './playground/playground.ts';

/**
 * Creates the front page. It includes the cluster's first frame, so the layout doesn't shift when
 * the cluster loads.
 */
export async function createFrontPage(course: Course): Promise<Page> {
  const { words } = course;
  const playground = await Playground.open();
  return {
    address: frontAddress,
    description: words.translate('front.promise'),
    bundle: 'front',
    messageSections: ['progress', 'controls', 'playground'],
    body: (link, assets) => markup`<main id="main">
<div class="opening">
<div><h1>${words.translate('front.heading')}</h1><p>${words.translate('front.promise')}</p></div>
<p class="start"><a class="button primary" id="start" href="${link(exerciseAddress('start/warm-up'))}">${words.translate('front.start')}</a><small id="start-note">${words.translate('front.startNote')}</small></p>
</div>
${playgroundMarkup(playground.now, words, link)}
<ol class="how">
<li><h2>${words.translate('front.read')}</h2><p>${words.html('front.aboutRead', { first: link(lessonAddress('course/the-whole')) })}</p></li>
<li><h2>${words.translate('front.write')}</h2><p>${words.translate('front.aboutWrite')}</p></li>
<li><h2>${words.translate('front.watch')}</h2><p>${words.translate('front.aboutWatch')}</p></li>
</ol>
<section id="contents"><h2>${words.translate('frame.contents')}</h2>${contentsMarkup(course, link)}</section>
<section id="install"><h2>${words.translate('install.heading')}</h2>${installMarkup(words, link, assets)}</section>
</main>
<footer><p>${words.html('front.footer', { licenses: link('THIRD-PARTY-LICENSES.txt') })}</p>${words.translationNotice}</footer>`,
  };
}

/** Renders the playground, with its controls disabled until the cluster is running. */
function playgroundMarkup(firstFrame: PlaygroundFrame, words: SiteMessages, link: Link): Markup {
  const presetButtons = Object.keys(indexLines).map(
    (name) =>
      markup`<button type="button" data-line="${name}">${words.translate(`playground.${name}`)}</button>`,
  );
  const playbackButtons = ['back', 'pause', 'step'].map(
    (id) =>
      markup`<button type="button" id="${id}">${words.translate(`playground.${id}`)}</button>`,
  );
  const warmUp = link(exerciseAddress('start/warm-up'));
  return markup`<fieldset id="playground" disabled>
<legend class="visually-hidden">${words.translate('playground.legend')}</legend>
<section class="card" id="cluster" aria-label="${words.translate('playground.cluster')}">
<div class="card-head"><span>Deployment <code>web</code></span>
<span class="stepper"><button type="button" data-scale="-1" aria-label="${words.translate('playground.less')}">−</button><span id="replicas">${words.translate('playground.replicas', { count: firstFrame.replicas })}</span><button type="button" data-scale="1" aria-label="${words.translate('playground.more')}">+</button></span>
</div>
<div id="picture">${pictureMarkup(firstFrame.picture, firstFrame)}</div>
<div class="narration"><p id="told">${words.translate('playground.notLoaded')}</p>
<div role="group" aria-label="${words.translate('playground.narration')}">${playbackButtons}</div></div>
<p id="heard" class="visually-hidden" role="log"></p>
</section>
<section class="card" id="function" aria-label="${words.translate('playground.function')}">
<div class="card-head"><span>${words.html('playground.chooses')}</span></div>
<div id="code"><pre>${formatChooseNode()}</pre></div>
<p id="trouble" role="status"></p>
<div class="goal" role="status">
<p id="challenge">${words.html('playground.challenge', { warmUp })}</p>
<p id="praise" hidden><span>${words.html('playground.praise')}</span> <a class="button primary" href="${warmUp}">${words.translate('playground.toWarmUp')}</a></p>
</div>
<p class="lines">${words.translate('playground.change')} ${presetButtons}</p>
<figure><figcaption>${words.translate('playground.lastCall')}</figcaption><pre id="last-call">${firstFrame.lastCall}</pre></figure>
</section>
<p class="small-print">${words.translate('playground.smallPrint')}</p>
</fieldset>`;
}
