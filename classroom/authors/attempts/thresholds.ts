/** The thresholds for the rules in rules.ts. */
export const thresholds = {
  /** A date outside this window around the deadline is a birthday, an enrollment date or an id. */
  daysBeforeDeadline: 30,
  daysAfterDeadline: 180,
  /** Spreadsheets and platforms drop the seconds, so times this close count as equal. */
  sameTimeMs: 60_000,
  /**
   * A column is sparse if at most this share of the students, or of those with work, have a value
   * in it...
   */
  sparseShare: 0.5,
  /** ...or, in a small class, at most this many students. */
  sparseCount: 2,
  /** If students with work have more distinct values than this, one more isn't unusual. */
  maxUsualValues: 2,
  /** A bare number above this is more likely a score than a number of days... */
  maxPlainDays: 14,
  /** ...unless it is a multiple of this, like an extension of 48 hours. */
  hoursStep: 12,
  /**
   * A value with more words than this is a sentence, which may say more than a parser can extract.
   */
  maxPhraseWords: 3,
  /** More students than this are unlikely to write one solution together. */
  maxTeamSize: 6,
} as const;
