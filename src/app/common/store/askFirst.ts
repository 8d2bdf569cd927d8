/** The switch Ask first. It belongs to this tab, so that it enters no link or saved work. */
import { createStore } from 'zustand/vanilla';
import { readInTab, writeInTab } from './tabStorage.ts';

const KEY = 'murmuration.askFirst';

interface AskFirst {
  isOn: boolean;
  /** Present while the switch is on and the page shows an answer, which this hides. */
  askAgain?: () => void;
}

export const askFirstStore = createStore<AskFirst>(() => ({ isOn: readInTab(KEY) === 'on' }));

export const asksFirst = (state = askFirstStore.getState()): boolean => state.isOn;

export function toggleAskFirst(): void {
  const isOn = !asksFirst();
  writeInTab(KEY, isOn ? 'on' : 'off');
  askFirstStore.setState({ isOn });
}
