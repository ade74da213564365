import type { Stored, Unstructured, Webhook } from 'course/kit';
import type { PrinterColumn } from '../../objects/tables/custom-columns.ts';
import type { Schema } from './schema.ts';

/** How a defined resource looks in one version. */
export interface DefinedVersion {
  readonly name: string;
  readonly served: boolean;
  /** True for the one version in which objects are stored. */
  readonly storage: boolean;
  readonly schema?: { readonly openAPIV3Schema?: Schema };
  readonly subresources?: { readonly status?: object; readonly scale?: ScalePaths };
  readonly additionalPrinterColumns?: readonly PrinterColumn[];
  /** By which objects can be selected, besides their name and namespace. */
  readonly selectableFields?: readonly { readonly jsonPath: string }[];
}

/** Where objects say how many of something they want and have: `.spec.replicas`, `.status.replicas`, `.status.selector`. */
export interface ScalePaths {
  readonly specReplicasPath: string;
  readonly statusReplicasPath: string;
  readonly labelSelectorPath?: string;
}

/** How a defined resource is called. */
export interface DefinedNames {
  readonly plural: string;
  readonly singular?: string;
  readonly kind: string;
  readonly listKind?: string;
  readonly shortNames?: readonly string[];
  readonly categories?: readonly string[];
}

/** What the cluster has found out about a definition. */
export interface DefinitionCondition {
  readonly type: 'NamesAccepted' | 'Established' | 'Terminating';
  readonly status: 'True' | 'False';
  readonly lastTransitionTime: string;
  readonly reason: string;
  readonly message: string;
}

export interface DefinitionStatus {
  /** Those that no other definition of the group has. */
  readonly acceptedNames?: Partial<DefinedNames>;
  readonly conditions?: readonly DefinitionCondition[];
  /** Versions in which objects can be stored. */
  readonly storedVersions?: readonly string[];
}

/** A CustomResourceDefinition, as far as it is looked at. Upstream: apiextensions-apiserver pkg/apis/apiextensions/v1/types.go. */
export interface Definition extends Unstructured {
  readonly spec: {
    readonly group: string;
    readonly scope: 'Namespaced' | 'Cluster';
    readonly names: DefinedNames;
    readonly versions: readonly DefinedVersion[];
    /** How objects get from one version to another. Absent: only their `apiVersion` differs. */
    readonly conversion?: {
      readonly strategy: 'None' | 'Webhook';
      readonly webhook?: {
        readonly clientConfig: Webhook['clientConfig'];
        readonly conversionReviewVersions: readonly string[];
      };
    };
  };
  readonly status?: DefinitionStatus;
}

export type StoredDefinition = Stored<Definition>;
