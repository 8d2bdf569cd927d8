/** Calls to the bottom layer per client call, if it always fails and every layer retries. */
export const retryAmplification = (layers: number, retries: number): number => (1 + retries) ** layers;
