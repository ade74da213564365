/**
 * The result of one `doctor` check, as printed by `--json`. `found` describes what the check found.
 */
export interface DoctorFinding {
  readonly name: string;
  /** `good`: all is well. `note`: works, with limitations. `bad`: something won't work. */
  readonly state: 'good' | 'note' | 'bad';
  readonly found: string;
  readonly advice: string | null;
}
