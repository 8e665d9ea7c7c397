/** Types for the functions of jstat that this project uses. The package has no types of its own. */
declare module 'jstat' {
  const jstat: {
    readonly gamma: {
      /** The quantile function (inverse CDF) of a gamma distribution. */
      inv(probability: number, shape: number, scale: number): number;
    };
    readonly studentt: {
      /** The quantile function (inverse CDF) of Student's t distribution. */
      inv(probability: number, degreesOfFreedom: number): number;
    };
  };
  export default jstat;
}
