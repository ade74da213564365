// Reading the course takes seconds, so the test files of a process share these.
import { type Course, readCourse } from '../course.ts';

export const english: Course = await readCourse();
export const chinese: Course = await readCourse('zh-CN', english);
