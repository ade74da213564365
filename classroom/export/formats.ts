/** The forms that are zip archives of learners' feedback. */
export const archiveFormats = ['moodle-feedback', 'canvas-feedback', 'mail'] as const;

export type ArchiveFormat = (typeof archiveFormats)[number];

/** The forms in which a class can be taken elsewhere. */
export const exportFormats = [
  'csv',
  'json',
  'canvas',
  'moodle',
  'gradescope',
  'junit',
  'github',
  ...archiveFormats,
] as const;

export type ExportFormat = (typeof exportFormats)[number];
