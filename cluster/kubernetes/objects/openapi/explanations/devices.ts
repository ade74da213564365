/** `kubectl explain` descriptions for Dynamic Resource Allocation. See `../explain.ts` for the format. */
export const deviceExplanations = {
  'resource.k8s.io/v1.DeviceClass': {
    '': "A category of devices that claims can request, such as one vendor's GPUs.",
  },
  'resource.k8s.io/v1.DeviceClassSpec': {
    '': 'Which devices belong to the class.',
    selectors: 'A device belongs to the class if it passes all of these.',
    config: "Settings for the driver, which are copied into each claim's allocation.",
  },
  'resource.k8s.io/v1.CELDeviceSelector': {
    '': 'A test for one device, written in CEL.',
    expression:
      "Must return a bool. It can read `device.driver`, `device.attributes['<domain>'].<name>` and `device.capacity['<domain>'].<name>`. Reading a name that the device doesn't have is an error, so check with `has()` first.",
  },
  'resource.k8s.io/v1.ResourceSlice': {
    '': 'A list of devices that a driver publishes for the scheduler.',
  },
  'resource.k8s.io/v1.ResourceSliceSpec': {
    '': 'The devices, and the nodes that can use them. Set exactly one of `nodeName`, `nodeSelector` and `allNodes`.',
    driver: 'The driver that manages the devices, such as `gpu.example.com`.',
    pool: "The pool that the devices belong to. Only the slices of a pool's highest generation count.",
    nodeName: 'The node that the devices are attached to.',
    devices: 'Up to 128 devices, including those that are in use.',
  },
  'resource.k8s.io/v1.Device': {
    '': 'One device, such as a GPU.',
    name: 'Unique within its pool.',
    attributes:
      "Properties for selectors and constraints, such as `model`. A name without a `domain/` prefix belongs to the driver's domain.",
    capacity: 'Quantities for selectors, such as `memory`.',
  },
  'resource.k8s.io/v1.ResourceClaim': {
    '': 'A request for devices. The scheduler allocates them for the first Pod that uses the claim, and later Pods share them.',
    spec: "The devices that you're requesting. To change it, delete and recreate the claim.",
  },
  'resource.k8s.io/v1.DeviceClaim': {
    '': 'The devices to allocate.',
    requests: 'All of these must be satisfied.',
    constraints: 'What the allocated devices must have in common.',
    config: 'Settings for the driver. The scheduler ignores them.',
  },
  'resource.k8s.io/v1.DeviceRequest': {
    '': 'One request in a claim. Set either `exactly` or `firstAvailable`.',
    name: 'The name that containers and constraints use to refer to the request.',
    firstAvailable: 'Up to eight alternatives, in order of preference.',
  },
  'resource.k8s.io/v1.ExactDeviceRequest': {
    '': 'A request for devices of one class.',
    deviceClassName: 'The DeviceClass to choose from.',
    selectors: "A device must pass all of these, as well as its class's.",
    allocationMode:
      '`ExactCount`, the default, asks for `count` devices. `All` asks for every matching device that the node can reach.',
    count: 'How many devices to allocate. Defaults to 1.',
    adminAccess:
      "Grants access to devices even if they're in use. The namespace needs the label `resource.kubernetes.io/admin-access=true`.",
  },
  'resource.k8s.io/v1.DeviceConstraint': {
    '': 'A condition on a combination of devices.',
    requests: 'The requests that it applies to. Defaults to all of them.',
    matchAttribute:
      'An attribute that must have the same type and value on each device, such as `gpu.example.com/numaNode`.',
  },
  'resource.k8s.io/v1.ResourceClaimStatus': {
    '': 'Which devices the claim has, and who uses them.',
    allocation: 'The devices that the scheduler chose. Absent while the claim is pending.',
    reservedFor: 'The Pods that may use the devices.',
  },
  'resource.k8s.io/v1.ResourceClaimTemplate': {
    '': 'A template from which each Pod gets a ResourceClaim of its own. The claim is deleted along with the Pod.',
  },
} as const;
