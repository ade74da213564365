/** The semantic role of a piece of text, which determines its color. */
export type Tone = 'good' | 'bad' | 'strong' | 'quiet' | 'link' | 'warning';

/** Colors text according to its tone. */
export type Paint = (tone: Tone, text: string) => string;

/** Leaves text uncolored. */
export const plainPaint: Paint = (_, text) => text;
