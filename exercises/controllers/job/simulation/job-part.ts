import type { Controller } from 'course/kit';
import type { JobControllerParts } from '#exercise/controllers/job';

/** The exports of the exercise's module that this simulation uses. */
export interface JobPart {
  readonly JobController: new (parts: JobControllerParts) => Controller;
}
