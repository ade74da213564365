import type { ObservedCause, OutageStatus } from '../../../../cluster/index.ts';
import { hasPassed, type Progress } from '../../../../learner/index.ts';
import { escapeControlChars } from '../../../../text/index.ts';
import { plural, t } from '../../../../text/messages.ts';

/**
 * Describes what an outage still needs, one paragraph per line, or returns undefined if it's over.
 * `prompt` says how to start the trial, which learners know as "the test".
 */
export function describeOutage(status: OutageStatus, prompt: string): string | undefined {
  if (status.stage === 'over') return undefined;
  const restored = `✓ ${t('First stage complete: you restored service.')}`;
  if (status.stage === 'trial')
    return `${restored}\n${t('The test is running. {progress}', { progress: status.progress })}`;
  const failure =
    status.failure && t('The last test failed. It reported: {reason}', { reason: status.failure });
  const lines =
    status.stage === 'restore'
      ? failure
        ? [
            failure,
            t('Restore service before the next test. {missing}', { missing: status.missing }),
          ]
        : [status.missing]
      : [failure ?? restored, status.challenge, prompt];
  return lines.filter(Boolean).join('\n');
}

/** Returns the debrief's chain of causes as Markdown. `own` lists the learner's parts that ran. */
export function formatCauses(
  causes: readonly ObservedCause[],
  own: readonly string[],
  progress: Progress,
): string {
  const links = causes.flatMap(({ summary, exercise, evidence }, index) => [
    `**${index + 1}.** ${summary}`,
    evidence && `> \`${escapeControlChars(evidence.replace(/\s+/g, ' ')).replaceAll('`', "'")}\``,
    exercise &&
      (own.includes(exercise)
        ? t('Your file made this decision: `{exercise}.ts`', { exercise })
        : !hasPassed(progress, exercise) &&
          t('The exercise for this part: `npx course brief {exercise}`', { exercise })),
  ]);
  const credit =
    own.length > 0
      ? plural(
          'This outage ran on {count} file that you wrote.',
          'This outage ran on {count} files that you wrote.',
          own.length,
        )
      : t('This outage ran on the reference solutions.');
  return [`## ${t('The chain of causes in your cluster')}`, ...links, credit]
    .filter(Boolean)
    .join('\n\n');
}
