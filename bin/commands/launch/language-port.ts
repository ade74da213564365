import { listLanguages } from '../../../exercises/index.ts';
import { courseRoot } from '../../../grader/index.ts';
import { courseOutline, setLanguage } from '../../../learner/index.ts';
import { originalLanguage } from '../../../text/index.ts';
import { findCharsetLimitation } from '../../locale.ts';
import type { LanguagePort } from '../../tui/ports.ts';
import type { PreparedContentPort } from './content-port.ts';
import type { LearnerDesk } from './learner-desk.ts';

/** Goes through the course's languages, and stores the one that is reached in the workspace. */
export function languagePort(desk: LearnerDesk, content: PreparedContentPort): LanguagePort {
  return {
    async switchToNext() {
      const trouble = findCharsetLimitation(process.env);
      if (trouble) return `The course stays in English, because ${trouble}.`;
      const all = listLanguages(courseRoot);
      const at = all.indexOf(desk.course.wording?.language ?? originalLanguage);
      const language = all[(at + 1) % all.length]!;
      const course = await courseOutline(courseRoot, language);
      desk.session?.progress.update((before) => setLanguage(before, language));
      desk.course = course;
      await desk.followAssignment();
      await content.prepare();
      const note = process.env.COURSE_LANGUAGE
        ? ' COURSE_LANGUAGE will override this at the next launch.'
        : course.wording && ' Untranslated text stays in English.';
      return `Language: ${course.wording?.name ?? 'English'}.${note ?? ''}`;
    },
  };
}
