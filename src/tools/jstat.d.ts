/** The part of jstat that is used; it comes without types. */
declare module 'jstat' {
  const jstat: {
    readonly gamma: {
      /** The quantile `share` of a gamma distribution. */
      inv(share: number, shape: number, scale: number): number;
    };
    readonly studentt: {
      /** The quantile `share` of Student's t distribution. */
      inv(share: number, freedom: number): number;
    };
  };
  export default jstat;
}
