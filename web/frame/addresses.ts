// Where things are, as seen from a language's folder. People keep these addresses, so they do not change.
import { originalLanguage } from '../../text/index.ts';

export const frontAddress = './';
export const contentsAddress = './#contents';
export const installAddress = './#install';
export const glossaryAddress = 'glossary/';
export const searchAddress = 'search/';
export const workbenchPath = 'workbench.html';

/** An address with this in its query was reached by choosing its language. */
export const choiceParameter = 'language';

/** The address from the site's root. English pages lie in the root, and all languages share the files that are no pages. */
export function inLanguage(address: string, language: string): string {
  const isOwn = language !== originalLanguage && /(\/|\.html)(#|$)/.test(address);
  return (isOwn ? `${language}/` : '') + address.replace(/^\.\//, '');
}

export function lessonAddress(lesson: string): string {
  return `lessons/${lesson}/`;
}

export function exerciseAddress(exercise: string): string {
  return `${workbenchPath}#${exercise}`;
}

export function simulationAddress(simulation: string): string {
  return `${workbenchPath}#simulation/${simulation}`;
}
