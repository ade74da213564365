// A simulation's choices, both in the list below the picture and in the menus of its items.
import type { Choice } from '#simulation';
import { getCurrentMoment, type SimulationState } from '../../presenter/index.ts';
import { type Markup, markup } from '../../text/index.ts';
import { t } from '../../text/messages.ts';

/** A simulation that starts with more choices in its picture than this folds them in the list. */
const maxRepeatedChoices = 10;

const badge = markup`<i class="simulation-badge" aria-hidden="true"></i>`;

/** Lists every choice, because lessons name them by label and a target may be out of the picture. */
export function choiceListMarkup(state: SimulationState, canAdvance: boolean): Markup {
  const choices = getCurrentMoment(state)?.choices ?? [];
  const isCrowded = (state.moments[0]?.choices ?? []).filter(hasTarget).length > maxRepeatedChoices;
  const folded = isCrowded ? choices.filter(hasTarget) : [];
  const list = (listed: readonly Choice[]): Markup =>
    markup`<div class="simulation-choices" tabindex="-1">${listed.map((choice) => listedChoiceMarkup(choice, canAdvance))}</div>`;
  return markup`${list(choices.filter((choice) => !folded.includes(choice)))}${
    folded.length > 0 &&
    markup`<details class="simulation-folded"><summary>${t('Choices in the picture ({count})', { count: folded.length })}</summary>${list(folded)}</details>`
  }`;
}

function listedChoiceMarkup({ id, label, why }: Choice, canAdvance: boolean): Markup {
  return markup`<button type="button" name="choose" value="${id}" aria-disabled="${String(!canAdvance || why !== undefined)}"${why !== undefined && markup` title="${why}"`}>${label}</button>`;
}

/** Says that the picture can be tapped. Once it has appeared, it stays for the rest of the run. */
export function hintMarkup({ moments, guide }: SimulationState): Markup {
  const hasTargets = !guide && moments.some(({ choices }) => choices.some(hasTarget));
  return markup`${hasTargets && markup`${badge} ${t('Tap or click a marked item for its choices.')}`}`;
}

/** An item in the picture that has choices. */
export interface Target {
  /** Unique in the page. */
  readonly id: string;
  readonly label: string;
  /** The tag name of the item's element, which decides where the badge goes. */
  readonly shape: string;
  readonly choices: readonly Choice[];
}

/** Renders the button that covers an item, and the menu that it opens. */
export function targetMarkup({ id, label, shape, choices }: Target): Markup {
  const name = t('Choices for {name}', { name: label });
  return markup`<div class="simulation-target" id="${id}" data-shape="${shape}">
<button type="button" popovertarget="${id}-menu" aria-label="${name}">${badge}</button>
<div class="simulation-menu" id="${id}-menu" popover role="group" aria-label="${name}">${choices.map(menuChoiceMarkup)}</div>
</div>`;
}

function menuChoiceMarkup({ id, label, why }: Choice): Markup {
  return markup`<button type="button" name="choose" value="${id}" aria-disabled="${String(why !== undefined)}">${label}${why !== undefined && markup` <small>${why}</small>`}</button>`;
}

function hasTarget({ target }: Choice): boolean {
  return target !== undefined;
}
