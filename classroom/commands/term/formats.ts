/** The export formats for term grades. */
export const termFormats = ['csv', 'json', 'canvas', 'moodle'] as const;

export type TermFormat = (typeof termFormats)[number];
