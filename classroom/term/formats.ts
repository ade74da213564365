/** The forms in which a term can be taken elsewhere. */
export const termFormats = ['csv', 'json', 'canvas', 'moodle'] as const;

export type TermFormat = (typeof termFormats)[number];
