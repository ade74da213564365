// URLs relative to a language's directory. Users bookmark them, so they must not change.
import { originalLanguage } from '../../text/index.ts';

export const frontAddress = './';
export const contentsAddress = './#contents';
export const milestonesAddress = './#milestones';
export const projectAddress = './#project';
export const installAddress = './#install';
export const glossaryAddress = 'glossary/';
export const searchAddress = 'search/';
export const workbenchPath = 'workbench.html';
export const finaleAddress = `${workbenchPath}#finale`;
export const summaryAddress = `${workbenchPath}#summary`;
export const recapAddress = `${workbenchPath}#recap`;

/** This query parameter marks a URL that the visitor reached by choosing its language. */
export const languageParameter = 'language';

/**
 * Returns the URL relative to the site root. English pages are at the root, and files other than
 * pages are shared by all languages.
 */
export function localizeAddress(address: string, language: string): string {
  const needsPrefix = language !== originalLanguage && /(\/|\.html)(#|$)/.test(address);
  return (needsPrefix ? `${language}/` : '') + address.replace(/^\.\//, '');
}

export function lessonAddress(lesson: string): string {
  return `lessons/${lesson}/`;
}

export function exerciseAddress(exercise: string): string {
  return `${workbenchPath}#${exercise}`;
}

export function checkpointAddress(milestone: string): string {
  return `${workbenchPath}#checkpoint/${milestone}`;
}

export function sceneAddress(exercise: string): string {
  return `${workbenchPath}#scene/${exercise}`;
}

export function challengeAddress(challenge: string): string {
  return `${workbenchPath}#challenge/${challenge}`;
}

export function simulationAddress(simulation: string): string {
  return `${workbenchPath}#simulation/${simulation}`;
}
