/** The formats that produce a zip archive of student feedback. */
export const archiveFormats = ['moodle-feedback', 'canvas-feedback', 'mail'] as const;

export type ArchiveFormat = (typeof archiveFormats)[number];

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
