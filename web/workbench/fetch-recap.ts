import type { Outline, Progress } from '../../learner/index.ts';
import { listRecapExercises, pickRecapQuestions, systemClock } from '../../presenter/index.ts';
import { fetchJsonAsset } from '../grading/fetch-json-asset.ts';
import type { RecapTexts } from './checkpoint-text.ts';

/** The recap's texts, and the questions that are due among them. */
interface Recap extends RecapTexts {
  readonly due: RecapTexts['questions'];
}

const noRecap: Recap = { questions: [], takeaways: {}, due: [] };

/** Picks today's questions. Nothing is due if they can't be downloaded, since they're optional. */
export async function fetchRecap(outline: Outline, progress: Progress): Promise<Recap> {
  const now = systemClock.now();
  if (listRecapExercises(outline, progress, now).length === 0) return noRecap;
  const path = `recap.${document.documentElement.lang}.json`;
  const texts = await fetchJsonAsset<RecapTexts>(path).catch(() => noRecap);
  return { ...texts, due: pickRecapQuestions(texts.questions, outline, progress, now) };
}
