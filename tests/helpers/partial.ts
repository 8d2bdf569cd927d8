export type DeepPartial<T> = T extends (...args: never[]) => unknown
  ? T
  : T | { [K in keyof T]?: DeepPartial<T[K]> };

/** A stand-in with only the fields that the code under test reads. Their names and types are still checked. */
export const partial = <T>(fields: NoInfer<DeepPartial<T>>): T => fields as T;
