/** Points as a gradebook shows them: hundredths. */
export function roundPoints(points: number): number {
  return Math.round(points * 100) / 100;
}

/** The sum of points, without the tails that fractions leave. */
export function sumPoints(points: readonly number[]): number {
  return roundPoints(points.reduce((total, one) => total + one, 0));
}

/** The groups of each exercise have so many points in all. Records and points by hand for a group are stored on this scale. */
export const ownPoints = 100;

/** An exercise's own points as they count in an assignment that gives it `of`. Pages show only these. */
export function scalePoints(own: number, of: number): number {
  return roundPoints((own / ownPoints) * of);
}

/** The reverse of `scalePoints` for a group. What is shown as its full points gives exactly `worth`, which makes it whole. */
export function unscalePoints(points: number, of: number, worth: number): number {
  return points === scalePoints(worth, of) || of === 0 ? worth : (points / of) * ownPoints;
}
