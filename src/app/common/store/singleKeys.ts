/** Whether shortcuts of one character, such as R, are on. Speech input and stray presses can set them off. */
import { storedRecords } from './storedRecords.ts';

const ID = 'singleKeys';
const settings = storedRecords<{ isOn: boolean }>(
  'murmuration.setting.',
  ({ isOn }) => typeof isOn === 'boolean',
);

export const settingsStore = settings.store;
export const allowsSingleKeys = (stored = settingsStore.getState()): boolean => stored.get(ID)?.isOn ?? true;
export const allowSingleKeys = (isOn: boolean): void => void settings.write(ID, { isOn });
