import { type Mismatch, msg, t } from '#scene';

/** The part of a mismatch that points to an exercise step. */
export type Advice = Pick<Mismatch, 'advice' | 'steps'>;

const titles = {
  1: msg('step::Insufficient resources'),
  2: msg('step::What a Pod requests'),
  3: msg('step::Init containers and overhead'),
  4: msg('step::Score'),
};

/** Points to a step that has a bug. */
export function seeStep(step: keyof typeof titles): Advice {
  const advice = t('See step {step}, "{title}".', { step, title: t(titles[step]) });
  return { steps: [step], advice };
}

/** Points to a step that the learner probably hasn't reached yet. */
export function nextStep(step: keyof typeof titles): Advice {
  const advice = t('All earlier Pods were placed correctly. Next up is step {step}, "{title}".', {
    step,
    title: t(titles[step]),
  });
  return { steps: [step], advice };
}
