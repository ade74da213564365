import type { Stored, Unstructured, Webhook } from 'course/kit';
import type { PrinterColumn } from '../../objects/tables/custom-columns.ts';
import type { Schema } from './schema.ts';

/** One version of a custom resource, as its CRD describes it. */
export interface CrdVersion {
  readonly name: string;
  readonly served: boolean;
  /** True for the one version that objects are stored in. */
  readonly storage: boolean;
  readonly deprecated?: boolean;
  /** Replaces the default warning for requests to a deprecated version. */
  readonly deprecationWarning?: string;
  readonly schema?: { readonly openAPIV3Schema?: Schema };
  readonly subresources?: { readonly status?: object; readonly scale?: ScalePaths };
  readonly additionalPrinterColumns?: readonly PrinterColumn[];
  /** The fields that field selectors can use, in addition to the name and namespace. */
  readonly selectableFields?: readonly { readonly jsonPath: string }[];
}

/**
 * The JSON paths that back the scale subresource, such as `.spec.replicas`, `.status.replicas` and
 * `.status.selector`.
 */
export interface ScalePaths {
  readonly specReplicasPath: string;
  readonly statusReplicasPath: string;
  readonly labelSelectorPath?: string;
}

export interface CrdNames {
  readonly plural: string;
  readonly singular?: string;
  readonly kind: string;
  readonly listKind?: string;
  readonly shortNames?: readonly string[];
  readonly categories?: readonly string[];
}

export interface CrdCondition {
  readonly type: 'NamesAccepted' | 'Established' | 'Terminating';
  readonly status: 'True' | 'False';
  readonly lastTransitionTime: string;
  readonly reason: string;
  readonly message: string;
}

export interface CrdStatus {
  /** The names that don't conflict with another CRD in the group. */
  readonly acceptedNames?: Partial<CrdNames>;
  readonly conditions?: readonly CrdCondition[];
  /** The versions that objects may have been stored in. */
  readonly storedVersions?: readonly string[];
}

/**
 * The fields of a CustomResourceDefinition (CRD) that this apiserver uses.
 * Upstream: apiextensions-apiserver pkg/apis/apiextensions/v1/types.go.
 */
export interface Crd extends Unstructured {
  readonly spec: {
    readonly group: string;
    readonly scope: 'Namespaced' | 'Cluster';
    readonly names: CrdNames;
    readonly versions: readonly CrdVersion[];
    /** How objects are converted between versions. By default, only their `apiVersion` changes. */
    readonly conversion?: {
      readonly strategy: 'None' | 'Webhook';
      readonly webhook?: {
        readonly clientConfig: Webhook['clientConfig'];
        readonly conversionReviewVersions: readonly string[];
      };
    };
  };
  readonly status?: CrdStatus;
}

export type StoredCrd = Stored<Crd>;
