import { isObject } from '../../../engine/contract/values.ts';
import { showNotice } from '../../common/store/notices.ts';
import { storedRecords } from '../../common/store/storedRecords.ts';
import { noProgress, type Progress } from './progress.ts';

const records = storedRecords<Progress>(
  'murmuration.lesson-progress.',
  ({ step, answers, solved }) =>
    Number.isInteger(step) && Number(step) >= 0 && isObject(answers) && isObject(solved),
);
let hasWarned = false;

export const progressStore = records.store;

export function updateProgress(key: string, change: (progress: Progress) => Partial<Progress>): void {
  const progress = progressStore.getState().get(key) ?? noProgress;
  if (records.write(key, { ...progress, ...change(progress) }) || hasWarned) return;
  hasWarned = true;
  showNotice({
    id: 'lesson-progress',
    text: 'This browser cannot store your answers, so a reload will clear them.',
  });
}
