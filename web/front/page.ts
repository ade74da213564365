import { type Markup, markup, originalLanguage } from '../../text/index.ts';
import { exerciseAddress, frontAddress, lessonAddress } from '../frame/addresses.ts';
import type { Link, Page } from '../frame/layout.ts';
import type { Words } from '../frame/words.ts';
import { installMarkup } from '../install/install-markup.ts';
import { pictureMarkup } from '../picture/picture-markup.ts';
import { contentsMarkup } from '../reading/contents.ts';
import type { Course } from '../reading/course.ts';
import { indexLines, type Moment, writeFunction } from './playground/moment.ts';
import { Playground } from './playground/playground.ts';

/** It holds the cluster's first picture, so nothing jumps when the cluster has loaded. */
export async function makeFrontPage(course: Course): Promise<Page> {
  const { words } = course;
  const first = (await Playground.open()).now;
  return {
    address: frontAddress,
    description: words.say('front.promise'),
    bundle: 'front',
    says: ['progress', 'controls'],
    body: (link, assets) => markup`<main id="main">
<div class="opening">
<div><h1>${words.say('front.heading')}</h1><p>${words.say('front.promise')}</p></div>
<p class="start"><a class="button primary" id="start" href="${link(exerciseAddress('start/warm-up'))}">${words.say('front.start')}</a><small id="start-note">${words.say('front.startNote')}</small></p>
</div>
${playgroundMarkup(first, words, link)}
<ol class="how">
<li><h2>${words.say('front.read')}</h2><p>${words.html('front.aboutRead', { first: link(lessonAddress('course/the-whole')) })}</p></li>
<li><h2>${words.say('front.write')}</h2><p>${words.say('front.aboutWrite')}</p></li>
<li><h2>${words.say('front.watch')}</h2><p>${words.say('front.aboutWatch')}</p></li>
</ol>
<section id="contents"><h2>${words.say('frame.contents')}</h2>${contentsMarkup(course, link)}</section>
<section id="install"><h2>${words.say('install.heading')}</h2>${installMarkup(words, link, assets)}</section>
</main>
<footer><p>${words.html('front.footer', { licenses: link('THIRD-PARTY-LICENSES.txt') })}</p>${words.notice}</footer>`,
  };
}

/** Its controls are off until the cluster runs. */
function playgroundMarkup(first: Moment, words: Words, link: Link): Markup {
  const english = words.mark(originalLanguage);
  const lines = Object.keys(indexLines).map(
    (name) =>
      markup`<button type="button" data-line="${name}">${words.say(`playground.${name}`)}</button>`,
  );
  return markup`<fieldset id="playground" disabled>
<legend class="spoken">${words.say('playground.legend')}</legend>
<section class="card" id="cluster" aria-label="${words.say('playground.cluster')}">
<div class="card-head"><span>Deployment <code>web</code></span>
<span class="stepper"><button type="button" data-scale="-1" aria-label="${words.say('playground.less')}">−</button><span id="replicas">${words.say('controls.replicas', { count: first.replicas })}</span><button type="button" data-scale="1" aria-label="${words.say('playground.more')}">+</button></span>
</div>
<div id="picture"${english}>${pictureMarkup(first.picture, first)}</div>
<p id="told">${words.say('playground.notLoaded')}</p>
<p id="heard" class="spoken" role="log"${english}></p>
</section>
<section class="card" id="function" aria-label="${words.say('playground.function')}">
<div class="card-head"><span>${words.html('playground.chooses')}</span></div>
<div id="code"><pre>${writeFunction()}</pre></div>
<p id="trouble" role="status"${english}></p>
<p class="lines">${words.say('playground.change')} ${lines}</p>
<figure><figcaption>${words.say('playground.lastCall')}</figcaption><pre id="last-call">${first.lastCall}</pre></figure>
<p>${words.html('playground.challenge', { warmUp: link(exerciseAddress('start/warm-up')) })}</p>
</section>
<p class="small-print">${words.say('playground.smallPrint')}</p>
</fieldset>`;
}
