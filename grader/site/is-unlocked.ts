import { pointsOf, type Progress } from '../practice/read-progress.ts';
import type { SitePage } from './course.ts';

/**
 * Whether a page can be shown without a spoiler warning. A debrief is unlocked once the student has
 * full points on its lab.
 */
export const isUnlocked = ({ labs }: Progress, { kind, lab }: SitePage): boolean =>
  kind !== 'debrief' ||
  labs.some((one) => one.lab.id === lab?.id && (one.best ?? one.points) >= pointsOf(one.lab));
