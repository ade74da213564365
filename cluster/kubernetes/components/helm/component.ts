import { defineController } from '../../component.ts';
import { controllerRole } from '../roles.ts';
import { answerQuestion } from './answer-question.ts';
import type { HelmQuestion } from './question.ts';

/** Helm is no part of a cluster: it runs where people install something. Here, the exercise's file runs beside the others. */
export const component = defineController({
  name: 'helm',
  parts: ['addons/helm-values'],
  rank: 200,
  role: controllerRole('helm'),
  tells: {},
  start({ parts }) {
    const part = parts['addons/helm-values'];
    return { answer: (question) => answerQuestion(part, question as HelmQuestion) };
  },
});
