import { type Markup, markup } from '../../text/index.ts';
import { msg, t } from '../../text/messages.ts';
import {
  challengeAddress,
  exerciseAddress,
  frontAddress,
  lessonAddress,
} from '../frame/addresses.ts';
import { interpolateHtml } from '../frame/format-text.ts';
import type { Link, Page } from '../frame/layout.ts';
import { installMarkup } from '../install/install-markup.ts';
import { pictureMarkup } from '../picture/picture-markup.ts';
import { contentsMarkup } from '../reading/contents.ts';
import type { Course } from '../reading/course.ts';
import { formatChooseNode, indexLines, type PlaygroundFrame } from './playground/frame.ts';
import { Playground } from './playground/playground.ts';

const playbackLabels = {
  back: msg('playground::Back'),
  pause: msg('Pause'),
  step: msg('Step'),
};

const presetLabels: Readonly<Record<string, string>> = {
  'at random': msg('at random'),
  'the first': msg('the first'),
  'the last': msg('the last'),
};

/**
 * Creates the front page. It includes the cluster's first frame, so the layout doesn't shift when
 * the cluster loads.
 */
export async function createFrontPage(course: Course): Promise<Page> {
  const { words } = course;
  const playground = await Playground.open();
  return {
    address: frontAddress,
    description: t(
      'Write the scheduler, the controllers, the kubelet, the apiserver and etcd in TypeScript, one small step at a time. Then watch your code run a cluster.',
    ),
    bundle: 'front',
    body: (link, assets) => markup`<main id="main">
<div class="opening">
<div><h1>${t('Learn how Kubernetes works by building it')}</h1><p>${t('Write the scheduler, the controllers, the kubelet, the apiserver and etcd in TypeScript, one small step at a time. Then watch your code run a cluster.')}</p></div>
<p class="start"><a class="button primary" id="start" href="${link(exerciseAddress('start/warm-up'))}">${t('Start')}</a><small id="start-note">${t('In your browser. No sign-up.')}<br>${t('Only the cluster tasks need an install.')}</small></p>
</div>
<section id="recap" hidden></section>
${playgroundMarkup(playground.now, link)}
<ol class="how">
<li><h2>${t('Read')}</h2><p>${interpolateHtml(t('Each short lesson explains one idea behind Kubernetes. <a href="{first}">Read the first one</a>.'), { first: link(lessonAddress('course/the-whole')) })}</p></li>
<li><h2>${t('Write')}</h2><p>${t('Fill in one file, a step at a time. The tests check off each step and show you the first thing to fix.')}</p></li>
<li><h2>${t('Watch')}</h2><p>${t('Your code runs in a cluster from the very first step, so you can see what it decides and what a bug does.')} ${interpolateHtml(t('Later, <a href="{first}">break Raft in three challenges</a>.'), { first: link(challengeAddress('blind')) })}</p></li>
</ol>
<section id="contents"><h2>${t('Contents')}</h2>${contentsMarkup(course, link)}</section>
<section id="install"><h2>${t('Install the course')}</h2>${installMarkup(link, assets)}</section>
</main>
<footer><p>${interpolateHtml(t('Nothing is uploaded. Your work is saved only in this browser, which may delete it, so download a copy from the workbench now and then. The course is MIT licensed. <a href="{licenses}">Third-party licenses</a>'), { licenses: link('THIRD-PARTY-LICENSES.txt') })}</p>${words.translationNotice}</footer>`,
  };
}

/** Renders the playground, with its controls disabled until the cluster is running. */
function playgroundMarkup(firstFrame: PlaygroundFrame, link: Link): Markup {
  const presetButtons = Object.keys(indexLines).map(
    (name) => markup`<button type="button" data-line="${name}">${t(presetLabels[name]!)}</button>`,
  );
  const playbackButtons = Object.entries(playbackLabels).map(
    ([id, label]) => markup`<button type="button" id="${id}">${t(label)}</button>`,
  );
  const warmUp = link(exerciseAddress('start/warm-up'));
  return markup`<fieldset id="playground" disabled>
<legend class="visually-hidden">${t('An interactive cluster')}</legend>
<section class="card" id="cluster" aria-label="${t('The cluster')}">
<div class="card-head"><span>Deployment <code>web</code></span>
<span class="stepper"><button type="button" data-scale="-1" aria-label="${t('Remove a replica')}">−</button><span id="replicas">${t('{count} replicas', { count: firstFrame.replicas })}</span><button type="button" data-scale="1" aria-label="${t('Add a replica')}">+</button></span>
</div>
<div id="picture">${pictureMarkup(firstFrame.picture, firstFrame)}</div>
<div class="narration"><p id="told">${t('The cluster starts once its JavaScript has loaded.')}</p>
<div role="group" aria-label="${t('Narration')}">${playbackButtons}</div></div>
<p id="heard" class="visually-hidden" role="log"></p>
</section>
<section class="card" id="function" aria-label="${t('Your function')}">
<div class="card-head"><span>${interpolateHtml(t('<b>Your code</b> picks each Pod’s node'))}</span></div>
<div id="code"><pre>${formatChooseNode()}</pre></div>
<p id="trouble" role="status"></p>
<div class="goal" role="status">
<p id="challenge">${interpolateHtml(t('Can you spread the Pods evenly? That’s <a href="{warmUp}">the warm-up</a>.'), { warmUp })}</p>
<p id="praise" hidden><span>${interpolateHtml(t('<b>Well done! Your function spreads the Pods evenly.</b> The warm-up has harder cases, such as nodes that are busy or down.'))}</span> <a class="button primary" href="${warmUp}">${t('Continue to the warm-up')}</a></p>
</div>
<p class="lines">${t('Edit the code, or pick')} ${presetButtons}</p>
<figure><figcaption>${t('Latest call')}</figcaption><pre id="last-call">${firstFrame.lastCall}</pre></figure>
</section>
<p class="small-print">${t('This is the course’s own cluster, running in your tab. Its machines are simulated, and it fast-forwards through waits.')}</p>
</fieldset>`;
}
