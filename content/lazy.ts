// These modules pull in the YAML parser or the syntax highlighter, so they're imported on demand.

export const importGlossary = (): Promise<typeof import('./glossary.ts')> =>
  import('./glossary.ts');
export const importHighlighter = (): Promise<typeof import('./typeset/highlight.ts')> =>
  import('./typeset/highlight.ts');
export const importLessonHeads = (): Promise<typeof import('./lesson-heads.ts')> =>
  import('./lesson-heads.ts');
export const importLessons = (): Promise<typeof import('./lessons.ts')> => import('./lessons.ts');
export const importWording = (): Promise<typeof import('./read-wording.ts')> =>
  import('./read-wording.ts');
