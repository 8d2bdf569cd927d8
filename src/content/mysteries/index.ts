import type { Mystery } from './mystery.ts';
import { raft } from './raft.ts';
import { service } from './service.ts';
import { vote } from './vote.ts';

/** By the id with which a lesson's step names them. */
export const mysteries = { vote, service, raft } satisfies Record<string, Mystery>;

export type MysteryId = keyof typeof mysteries;

export const mysteryIds = Object.keys(mysteries) as MysteryId[];
