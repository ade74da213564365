import type { OutlineItem } from '../../learner/index.ts';
import { exerciseAddress, lessonAddress } from '../frame/addresses.ts';

/** Where a lesson is read, or an exercise is solved. */
export function itemAddress({ kind, id }: Pick<OutlineItem, 'kind' | 'id'>): string {
  return kind === 'lesson' ? lessonAddress(id) : exerciseAddress(id);
}
