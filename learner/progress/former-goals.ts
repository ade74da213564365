// Kept apart from the course's path, because every lesson page of the site loads it.

/**
 * The goals that closed four milestones in 0.10.0, by the goal that does now. Whoever reached one
 * of them in that version has finished the checkpoint.
 */
export const formerGoals: Readonly<Record<string, string>> = {
  mall: 'telegraph',
  'counting-house': 'cellar',
  'film-lab': 'radio-station',
  'food-court': 'signal-box',
};
