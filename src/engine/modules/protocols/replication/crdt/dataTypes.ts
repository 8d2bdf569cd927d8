import { gCounter } from './gCounter.ts';
import { gSet } from './gSet.ts';
import { lwwCounter } from './lwwCounter.ts';
import { lwwRegister } from './lwwRegister.ts';
import { orSet } from './orSet.ts';
import { pnCounter } from './pnCounter.ts';
import type { ReplicatedType } from './replicatedType.ts';

/** The CRDTs, by the value of the `kind` parameter. The protocol treats their states as opaque. */
export const dataTypes: Readonly<Record<string, ReplicatedType<unknown>>> = {
  'g-counter': gCounter,
  'pn-counter': pnCounter,
  'g-set': gSet,
  'or-set': orSet,
  'lww-register': lwwRegister,
  'lww-counter': lwwCounter,
};
