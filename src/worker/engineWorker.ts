import { AGENTS_IN_THE_PAGE } from '../engine/scenario/excess.ts';
import { expose } from 'comlink';
import { Thread } from '../lab/study/thread.ts';
import { runThread } from './runThread.ts';

/** The threads with the engine in them: one script, so that it travels once. A thread's name says what it is for. */
expose(self.name === 'runs' ? runThread : new Thread(AGENTS_IN_THE_PAGE));
